#pragma once

// The library compiles JSON's parser and serializer once, in "inbox/json.cpp".
// A source that includes this header uses that copy, and compiles faster.
// Without `noinline`, GCC would still instantiate them in order to inline them.

#include <string>

#include <nlohmann/json.hpp>

// Later versions may add parameters.
#if NLOHMANN_JSON_VERSION_MAJOR == 3 && NLOHMANN_JSON_VERSION_MINOR <= 12
#define INBOX_HAS_JSON_INSTANCES

extern template __attribute__((noinline)) nlohmann::json
nlohmann::basic_json<>::parse(const char*, const char*,
                              nlohmann::json::parser_callback_t, bool, bool);
extern template __attribute__((noinline)) std::string
nlohmann::basic_json<>::dump(int, char, bool,
                             nlohmann::json::error_handler_t) const;
extern template __attribute__((noinline))
nlohmann::json& nlohmann::basic_json<>::operator[](std::string);

#endif
