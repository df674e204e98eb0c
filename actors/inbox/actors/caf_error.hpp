#pragma once

#include "inbox/actors/caf.hpp"
#include "inbox/values/or_exit.hpp"

namespace inbox {

/// The category of the library's errors in CAF. A value is the `errc` plus one,
/// because CAF reserves zero for success.
enum class caf_errc : std::uint8_t {};

/// The name of the `errc`.
std::string to_string(caf_errc code);

/// Lets CAF print and send the code.
template <class Inspector>
auto inspect(Inspector& f, caf_errc& code) {
  if constexpr (requires { requires !Inspector::is_loading; })
    if (f.has_human_readable_format())
      return f.value(to_string(code));
  return inspect_fields(f, "inbox::caf_errc", code);
}

/// A failure as a CAF error. Its code and text can be sent to other nodes.
caf::error to_error(const failure& why);

/// The reverse of `to_error`. CAF's own errors become `errc::outcome_unknown`
/// for a request's timeout, `errc::closed` for a receiver that has ended, and
/// `errc::internal` otherwise. After those, the request may have taken effect.
failure to_failure(const caf::error& why);

/// `or_exit` for the results of CAF's functions.
template <class T>
T or_exit(caf::expected<T> result) {
  if (!result)
    or_exit(expected<void>{std::unexpected(to_failure(result.error()))});
  if constexpr (!std::is_void_v<T>)
    return std::move(*result);
}

} // namespace inbox

#if CAF_MAJOR_VERSION > 0
CAF_ERROR_CODE_ENUM(inbox::caf_errc)
#endif
