// Runs the fuzz targets on mutations of their seeds. INBOX_TEST_SEED chooses
// other mutations.
#define CAF_SUITE parser_properties
#include "inbox/test/unit.hpp"

#include <random>

#include "inbox/rabbitmq/properties.hpp"
#include "inbox/test/seed.hpp"
#include "inbox/values/detail/shell_quote.hpp"
#include "inbox/values/escape.hpp"
#include "inbox/values/log.hpp"

#include "targets.hpp"

using namespace inbox;

namespace {

std::string mutated(const fuzz::target& target, std::mt19937_64& random) {
  const auto below = [&random](std::size_t end) { return random() % end; };
  auto input = target.seeds[below(target.seeds.size())];
  for (auto edits = 1 + below(3); edits > 0; --edits) {
    const auto& donor = target.seeds[below(target.seeds.size())];
    const auto start = below(donor.size());
    const auto piece = below(2) == 0
                         ? donor.substr(start, below(6))
                         : std::string(1, static_cast<char>(below(256)));
    const auto at = below(input.size() + 1);
    input.replace(at, below(3), piece);
  }
  return input;
}

/// The property that the input violates, with the input; empty for none.
std::string violation(const fuzz::target& target, const std::string& input) {
  try {
    target.run(input);
    return {};
  } catch (const std::exception& error) {
    return target.name + ": " + error.what() + ": " + escape_controls(input);
  }
}

} // namespace

CAF_TEST(every seed is valid input) {
  for (const auto& target : fuzz::all_targets())
    for (const auto& seed : target.seeds) {
      CAF_MESSAGE(target.name << ": " << escape_controls(seed));
      CAF_CHECK(target.run(seed));
    }
}

CAF_TEST(the properties hold for mutated seeds) {
  CAF_MESSAGE("INBOX_TEST_SEED=" << test::first_seed());
  for (const auto& target : fuzz::all_targets()) {
    std::mt19937_64 random{test::first_seed()};
    std::string found;
    for (int round = 0; round < 2000 && found.empty(); ++round)
      found = violation(target, mutated(target, random));
    CAF_CHECK_EQUAL(std::string_view{found}, "");
  }
}

CAF_TEST(deep nesting in place of any string exhausts no stack) {
  constexpr std::size_t depth = 100'000;
  const auto nested = std::string(depth, '[') + std::string(depth, ']');
  for (const auto& target : fuzz::all_targets())
    for (const auto& seed : target.seeds)
      for (auto at = seed.find(":\""); at != std::string::npos;
           at = seed.find(":\"", at + 1)) {
        auto input = seed;
        input.replace(at + 1, seed.find('"', at + 2) - at, nested);
        CAF_CHECK_EQUAL(violation(target, input).substr(0, 200), "");
      }
}

CAF_TEST(logs and printed commands escape direction marks but not joiners) {
  CAF_CHECK_EQUAL(to_line({.level = log_level::info,
                           .text = "\u200f\u200d",
                           .fields = {{"queue", "\x1b"}}}),
                  "info: \\u200f\u200d queue=\\x1b");
  CAF_CHECK_EQUAL(detail::shell_word("x\u200f"), R"($'x\342\200\217')");
}

CAF_TEST(deeply nested AMQP arrays exhaust no stack) {
  std::vector<amqp_field_value_t> arrays(
    100'000, {.kind = AMQP_FIELD_KIND_ARRAY, .value = {}});
  for (std::size_t at = 0; at < arrays.size(); ++at)
    arrays[at].value.array = {.num_entries = at + 1 < arrays.size() ? 1 : 0,
                              .entries = arrays.data() + at + 1};
  amqp_table_entry_t header{.key = amqp_cstring_bytes("a"), .value = arrays[0]};
  amqp_basic_properties_t properties{};
  properties._flags = AMQP_BASIC_HEADERS_FLAG;
  properties.headers = {.num_entries = 1, .entries = &header};
  outgoing message;
  rabbitmq::read_properties(properties, message);
  CAF_CHECK_EQUAL(message.headers["a"],
                  std::string(1000, '[') + "null" + std::string(1000, ']'));
}
