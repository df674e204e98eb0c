#pragma once

// The library compiles JSON's parser and serializer once. A source that
// includes this header uses that copy, and saves about a third of its compile
// time. Without `noinline`, GCC would still instantiate them in order to inline
// them.

#include <string>

#include <nlohmann/json.hpp>

// Later versions may add parameters.
#if NLOHMANN_JSON_VERSION_MAJOR == 3 && NLOHMANN_JSON_VERSION_MINOR <= 12

/// Declares the instances if `prefix` is `extern`, and defines them without it.
#define INBOX_JSON_INSTANCES(prefix)                                           \
  prefix template __attribute__((noinline)) nlohmann::json                     \
  nlohmann::json::parse(const char*, const char*,                              \
                        nlohmann::json::parser_callback_t, bool, bool);        \
  prefix template __attribute__((noinline)) std::string nlohmann::json::dump(  \
    int, char, bool, nlohmann::json::error_handler_t) const;                   \
  prefix template __attribute__((noinline))                                    \
  nlohmann::json& nlohmann::json::operator[](std::string);

#else
#define INBOX_JSON_INSTANCES(prefix)
#endif

INBOX_JSON_INSTANCES(extern)
