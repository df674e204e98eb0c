#pragma once

#include "inbox/statements/dialect.hpp"

namespace inbox {

/// A base of the dialect that also has a form for Citus.
class citus_option {
public:
  explicit citus_option(bool is_on = false) : is_on_{is_on} {}

  /// Whether statements must avoid what a distributed schema cannot run.
  static bool is_citus(const dialect& sql) {
    const auto* option = dynamic_cast<const citus_option*>(&sql);
    return option && option->is_on_;
  }

private:
  bool is_on_;
};

} // namespace inbox
