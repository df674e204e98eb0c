// Prints which promise was kept in which cell, from what the other suites
// noted, and fails where something is missing that tests/not_served.txt does
// not excuse.
#define CAF_SUITE conformance_matrix
#include "inbox/test/conformance.hpp"

#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>

#include "inbox/test/not_served.hpp"

using namespace inbox::test;

namespace {

/// How each body of a promise went in a cell, by its sentence.
using bodies = std::map<std::string, std::string>;
/// By number and cell.
using results = std::map<std::string, std::map<std::string, bodies>>;

results read_results() {
  results all;
  const auto* folder = std::getenv("INBOX_TEST_RESULTS");
  if (!folder)
    CAF_FAIL("INBOX_TEST_RESULTS names no folder");
  for (const auto& file : std::filesystem::directory_iterator{folder}) {
    std::ifstream in{file.path()};
    for (std::string line; std::getline(in, line);) {
      std::istringstream words{line};
      std::string number, where, how, sentence;
      words >> number >> where >> how;
      std::getline(words, sentence);
      all[number][where][sentence] = how; // the last one counts
    }
  }
  return all;
}

/// The numbers in promises.txt that need a body: those above its definitions.
std::set<std::string> read_promises() {
  std::ifstream in{INBOX_PROMISES};
  std::set<std::string> all;
  for (std::string line; std::getline(in, line) && line != "[definitions]";)
    if (!line.empty() && line.front() != '#')
      all.insert(line.substr(0, line.find(' ')));
  return all;
}

/// "-" if no body is served, and "passed(2/3)" if one of three is not.
std::string judge(const bodies& went) {
  if (went.empty())
    return "MISSING";
  std::size_t passed = 0;
  std::string worst;
  for (const auto& [sentence, how] : went)
    if (how == "passed")
      ++passed;
    else if (how != "not-served" && worst != "failed")
      worst = how;
  if (!worst.empty())
    return worst;
  if (passed == 0)
    return "-";
  if (passed == went.size())
    return "passed";
  return "passed(" + std::to_string(passed) + "/" + std::to_string(went.size())
         + ")";
}

} // namespace

CAF_TEST(every promise is kept in every cell or listed as not served) {
  auto seen = read_results();
  auto numbers = read_promises();
  CAF_REQUIRE(!numbers.empty());
  for (const auto& [number, ignored] : seen)
    numbers.insert(number);
  std::ostringstream matrix;
  bool skipped = false;
  for (const auto& number : numbers) {
    matrix << number;
    for (const auto c : cells) {
      const auto excused = not_served().reason(number, c);
      const auto how = excused ? "-"
                               : judge(seen[number][std::string{to_string(c)}]);
      skipped |= how == "skipped";
      matrix << ' ' << to_string(c) << '=' << how;
      if (!how.starts_with("passed") && how != "skipped" && how != "-")
        CAF_ERROR(number << " in " << to_string(c) << ": " << how);
    }
    matrix << '\n';
  }
  std::cout << matrix.str();
  if (skipped)
    std::cout << "SKIPPED: the cells whose server or component is missing\n";
}

CAF_TEST(what is listed as not served names a promise) {
  const auto numbers = read_promises();
  for (const auto& l : not_served().lines())
    if (l.sentence.empty() && !numbers.contains(l.number))
      CAF_ERROR("promises.txt lacks " << l.number);
}

CAF_TEST(a body that is not served does not count as passed) {
  CAF_CHECK_EQUAL(judge({{"a", "not-served"}}), "-");
  CAF_CHECK_EQUAL(judge({{"a", "not-served"}, {"b", "passed"}}), "passed(1/2)");
  CAF_CHECK_EQUAL(judge({{"a", "failed"}, {"b", "not-served"}}), "failed");
  CAF_CHECK_EQUAL(judge({{"a", "failed"}, {"b", "skipped"}}), "failed");
}
