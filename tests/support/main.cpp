#include <cstdlib>
#include <locale>
#include <version>

// With clang, CAF's runner takes its filters as regular expressions only if it
// believes that it has libc++.
#if defined(__clang__) && defined(__GLIBCXX__)
#define _LIBCPP_VERSION 1
#endif

#include <caf/test/unit_test_impl.hpp>

namespace {

/// Sets the locale of C and C++ as a desktop program does. Throws if the locale
/// is missing.
[[maybe_unused]] const auto previous_locale = [] {
  const char* name = std::getenv("INBOX_TEST_LOCALE");
  return std::locale::global(std::locale{name ? name : "C"});
}();

} // namespace
