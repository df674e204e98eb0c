#include <version>

// With clang, CAF's runner takes its filters as regular expressions only if it
// believes that it has libc++.
#if defined(__clang__) && defined(__GLIBCXX__)
#define _LIBCPP_VERSION 1
#endif

#include <caf/test/unit_test_impl.hpp>
