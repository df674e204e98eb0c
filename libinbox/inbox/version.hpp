#pragma once

// The version of inbox, for code that has to work with several. It is said here
// alone: CMakeLists.txt and all packages take it from these three lines.
#define INBOX_VERSION_MAJOR 0
#define INBOX_VERSION_MINOR 5
#define INBOX_VERSION_PATCH 0

/// Grows with each version: 10203 is 1.2.3.
#define INBOX_VERSION                                                          \
  (INBOX_VERSION_MAJOR * 10000 + INBOX_VERSION_MINOR * 100                     \
   + INBOX_VERSION_PATCH)

/// As text: "1.2.3".
#define INBOX_VERSION_STRING                                                   \
  INBOX_VERSION_TEXT(                                                          \
    INBOX_VERSION_MAJOR.INBOX_VERSION_MINOR.INBOX_VERSION_PATCH)
#define INBOX_VERSION_TEXT(version) INBOX_VERSION_QUOTE(version)
#define INBOX_VERSION_QUOTE(version) #version
