#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace inbox::actors {

/// Whether an address is of this host alone.
bool is_local(std::string_view address) noexcept;

/// Who may ask the page for what. A change needs the token. Reading needs it,
/// too, unless the page is asked by this host and under a name of this host: a
/// foreign page that has its own name lead here stays outside. Immutable; any
/// thread.
class page_access {
public:
  /// What a request says of whoever sent it; empty where it says nothing.
  struct visitor {
    std::string host;          ///< "localhost:9189"
    std::string origin;        ///< "http://localhost:9189"
    std::string authorization; ///< "Bearer 6f1e.."
    bool wants_change = false;
  };

  /// An answer without what was asked for.
  struct refusal {
    int status;
    std::string_view why;
  };

  /// @param address where the page is.
  /// @param token not empty.
  page_access(std::string_view address, std::string token)
    : is_local_{is_local(address)}, token_{std::move(token)} {}

  /// Nothing for those who may.
  std::optional<refusal> refuse(const visitor& who) const;

private:
  bool is_local_;
  std::string token_;
};

/// 128 bits of chance, as the token of a page that was given none.
std::string make_token();

} // namespace inbox::actors
