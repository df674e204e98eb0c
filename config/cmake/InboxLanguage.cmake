set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
# There are no modules, and a source that is scanned for them leaves its batch.
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)

include(CheckSourceCompiles)
check_source_compiles(CXX [[
  #include <version>
  #if defined(__clang__) && __clang_major__ < 22
  #error
  #elif defined(__GLIBCXX__) && _GLIBCXX_RELEASE < 16
  #error
  #endif
  int main() {}
]] INBOX_COMPILER_IS_SUPPORTED)
if(NOT INBOX_COMPILER_IS_SUPPORTED)
  unset(INBOX_COMPILER_IS_SUPPORTED CACHE)
  message(FATAL_ERROR "libinbox needs g++ 16 or later, or clang 22 or later with its "
    "standard library or libc++. ${CMAKE_CXX_COMPILER} is ${CMAKE_CXX_COMPILER_ID} "
    "${CMAKE_CXX_COMPILER_VERSION}. Configure again with --fresh -DCMAKE_CXX_COMPILER=PATH. "
    "For clang, add --gcc-install-dir=FOLDER to CMAKE_CXX_FLAGS to choose GCC's library.")
endif()
