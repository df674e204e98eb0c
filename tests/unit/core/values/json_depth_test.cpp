#define CAF_SUITE json_depth
#include "inbox/test/deliveries.hpp"

#include "inbox/json.hpp"

using namespace inbox;
using namespace std::string_literals;
using nlohmann::json;
using test::refusal;

namespace {

constexpr auto too_deep = " is nested deeper than the limit of 1000 levels";

/// How an encoding wraps a value in one more level.
struct nesting {
  nesting(std::string type, std::string open, std::string innermost,
          std::string close)
    : type{std::move(type)},
      open{std::move(open)},
      innermost{std::move(innermost)},
      close{std::move(close)} {}

  std::string type, open, innermost, close;

  std::string to_depth(std::size_t depth) const {
    std::string before;
    std::string after;
    for (; depth > 0; --depth) {
      before += open;
      after += close;
    }
    return before + innermost + after;
  }
};

expected<json> read_payload(const std::string& type, std::string payload) {
  const auto queue = test::jobs({{column_role::id, column_type::integer},
                                 {column_role::headers, column_type::text},
                                 {column_role::payload, column_type::bytes}});
  const json headers{{"content-type", "application/" + type}};
  return input_of<json>::read(test::deliver(
    queue, {1, headers.dump(), value::bytes(std::move(payload))}));
}

std::string encode(const std::string& type, const json& document) {
  std::string bytes;
  if (type == "cbor")
    json::to_cbor(document, bytes);
  else if (type == "msgpack")
    json::to_msgpack(document, bytes);
  else
    bytes = document.dump();
  return bytes;
}

/// Items of every size class, whose bytes look like nested containers.
json misleading_items() {
  json items{nullptr, true,        1.5,
             0.1,     -111,        0x91,
             0x8181,  0x91919191U, 0x8181818181818181U,
             -0x6e6f, -0x6e6e6e6f, "\\"};
  for (const std::size_t size : {1, 4, 16, 20, 200, 2000, 70'000}) {
    items.push_back("\"" + std::string(size, '['));
    items.push_back(std::vector<json>(size / 10, json::object()));
  }
  return items;
}

} // namespace

CAF_TEST(a payload is read up to the limit and undecodable beyond it) {
  const nesting kinds[] = {
    {"json", "[", "1", "]"},
    {"json", R"({"]\"":)", "1", "}"},
    {"cbor", "\x81", "\x01", ""},
    {"cbor", "\x9f", "\x01", "\xff"},
    {"cbor", "\xa1\x61k", "\x01", ""},
    {"cbor", "\x98\x02\x18\xff", "\x01", ""},
    {"cbor", "\x7f\x60", "", "\xff"},
    {"cbor", {0x5f, 0x40}, "", "\xff"},
    {"msgpack", "\x91", "\x01", ""},
    {"msgpack", "\x81\xa1k", "\x01", ""},
    {"msgpack", "\xdc\0\x02\xd4\x01\x91"s, "\x01", ""},
    {"msgpack", "\x92\xc7\x01\x01\x91", "\x01", ""},
    {"msgpack", "\x92\xc4\x01\x91", "\x01", ""},
    {"msgpack", "\xdf\0\0\0\x01\xa1k"s, "\x01", ""},
  };
  for (const auto& kind : kinds) {
    CAF_CHECK(read_payload(kind.type, kind.to_depth(1000)).has_value());
    for (const std::size_t depth : {1001, 100'000}) {
      const auto why = refusal(read_payload(kind.type, kind.to_depth(depth)));
      CAF_CHECK(why.code() == errc::undecodable);
      CAF_CHECK(why.message() == "the payload"s + too_deep);
    }
  }
}

CAF_TEST(only nesting counts towards the limit) {
  auto deep = json::parse(nesting{"", "[", "1", "]"}.to_depth(999));
  auto document = misleading_items();
  document.push_back(deep);
  for (const auto* type : {"json", "cbor", "msgpack"})
    CAF_CHECK(read_payload(type, encode(type, document)) == document);
  document.back() = json::array({deep});
  for (const auto* type : {"json", "cbor", "msgpack"})
    CAF_CHECK(!read_payload(type, encode(type, document)));
}

CAF_TEST(a JSON column beyond the limit is refused) {
  const nesting arrays{"", "[", "1", "]"};
  json into;
  CAF_CHECK(column<json>::read(value::json(arrays.to_depth(1000)), into));
  const auto deep = value::json(arrays.to_depth(100'000));
  CAF_CHECK(refusal(column<json>::read(deep, into)).message()
            == "the value"s + too_deep);
}

CAF_TEST(deeply nested headers are undecodable) {
  const auto deep = nesting{"", R"({"a":)", "1", "}"}.to_depth(100'000);
  CAF_CHECK(refusal(parse_headers(deep)).code() == errc::undecodable);
}
