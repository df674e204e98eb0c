#include "inbox/sql/login.hpp"

namespace inbox::sql {

expected<std::string> login::read() const {
  try {
    auto password = (*source_)();
    if (!password && password.error().code() != errc::login_refused)
      return refuse(errc::connect, "the password callback failed: "
                                     + password.error().message());
    // The drivers would use another password, or cut this one short.
    if (password
        && (password->empty() || password->find('\0') != std::string::npos))
      return refuse(errc::login_refused,
                    "the password callback returned an empty password or a NUL "
                    "byte; return the password as text");
    return password;
  } catch (...) {
    return refuse(errc::connect,
                  "the password callback threw an exception; return an error "
                  "instead, to have its reason logged");
  }
}

/// The drivers' messages point to the password in the URL.
failure login::name_source(const failure& why) {
  if (why.code() != errc::login_refused || why.native().empty())
    return why;
  return failure{why.code(), why.message()
                               + "; the password came from password_file or "
                                 "the callback, with any spaces around it"}
    .with_native(why.native());
}

} // namespace inbox::sql
