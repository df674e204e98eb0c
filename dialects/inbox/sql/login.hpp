#pragma once

#include <memory>

#include "inbox/values/login_refusals.hpp"
#include "inbox/values/password.hpp"

namespace inbox::sql {

/// Supplies the password for each connection to one server, and records the
/// refusals. Copies share that state. Any thread, except for `read_from`.
class login {
public:
  /// Replaces the source of passwords, unless `source` is empty.
  void read_from(password_source source) {
    if (source)
      source_ = std::make_shared<const password_source>(std::move(source));
  }

  /// Calls `connect` with the current password, and returns its result.
  /// @param fixed the password if there is no source.
  template <class Connect>
  auto attempt(const std::string& fixed, const Connect& connect) const {
    auto result = (source_ ? read() : fixed).and_then(connect);
    refusals_->record(result, instant::clock::now());
    if (!result && source_)
      result.error() = name_source(result.error());
    return result;
  }

  /// The source's password, or `fixed` if there is no source or it fails.
  std::string password_or(const std::string& fixed) const {
    return source_ ? read().value_or(fixed) : fixed;
  }

  duration refused_for() const {
    return refusals_->refused_for(instant::clock::now());
  }

private:
  expected<std::string> read() const;
  static failure name_source(const failure& why);

  /// Shared, so that a callback which caches a token is not copied.
  std::shared_ptr<const password_source> source_;
  std::shared_ptr<login_refusals> refusals_
    = std::make_shared<login_refusals>();
};

} // namespace inbox::sql
