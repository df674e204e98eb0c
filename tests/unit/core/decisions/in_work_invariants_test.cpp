#define CAF_SUITE in_work_invariants
#include "inbox/test/random.hpp"

#include <algorithm>
#include <map>

#include "in_work_rows.hpp"

using namespace inbox;
using test::row_of;
using test::start;
using ending = in_work::ending;
using kind = in_work::step::kind;

namespace {

/// Which rows are claimed, and whether those of one partition key keep their
/// order.
enum class rows { ten_over_and_over, ten_by_key, each_once_by_key };

/// A queue whose rows are claimed at random.
class queue_model {
public:
  queue_model(test::random& dice, rows which)
    : dice_{dice}, which_{which}, locks_{is_by_key()} {}

  void step() {
    now_ += std::chrono::milliseconds{dice_.below(100)};
    if (dice_.chance(40))
      add();
    else if (dice_.chance(10))
      put_back();
    else if (!held_.empty())
      finish(std::next(held_.begin(), dice_.below(size()))->first);
    follow();
  }

  void end() {
    draining_ = true;
    book_.on_drain();
    follow();
    CAF_CHECK_EQUAL(book_.waiting(), 0u);
    while (!held_.empty())
      finish(held_.begin()->first);
    CAF_CHECK_EQUAL(book_.size(), 0u);
    CAF_CHECK_EQUAL(book_.running(), 0u);
  }

private:
  enum class state { waiting, running, leaving };
  struct seen {
    std::int64_t id;
    std::uint32_t key; ///< zero: none
    bool suspect;
    state is;
  };

  std::uint32_t size() const {
    return static_cast<std::uint32_t>(held_.size());
  }

  std::uint32_t count(state is) const {
    std::uint32_t n = 0;
    for (const auto& [number, s] : held_)
      n += s.is == is ? 1 : 0;
    return n;
  }

  bool is_by_key() const { return which_ != rows::ten_over_and_over; }

  void add() {
    ++number_;
    const auto id = which_ == rows::each_once_by_key
                      ? static_cast<std::int64_t>(number_)
                      : static_cast<std::int64_t>(dice_.below(10));
    const auto key = is_by_key() ? dice_.below(4) : 0;
    const int attempt = dice_.chance(25) ? 5 : 1;
    held_[number_] = {id, key, attempt > 1, state::waiting};
    book_.add(row_of(number_, id, attempt,
                     key == 0 ? value{} : value{std::to_string(key)}));
  }

  /// The workers had not begun one.
  void put_back() {
    for (auto& [n, s] : held_)
      if (s.is == state::running && !s.suspect) {
        s.is = state::waiting;
        return book_.put_back(n);
      }
  }

  void finish(delivery_number n) {
    if (watched_ == n)
      watched_ = 0;
    held_.erase(n);
    book_.finish(n, ending::gone);
  }

  void follow() {
    if (now_ >= watch_ends_)
      watched_ = 0;
    for (const auto& s : book_.next(4 - count(state::running), now_))
      s.what == kind::start ? started(s.number) : left(s.number);
    CAF_CHECK_EQUAL(book_.running(), count(state::running));
    CAF_CHECK_EQUAL(book_.waiting(), count(state::waiting));
    CAF_CHECK_LESS_OR_EQUAL(book_.running(), 4u);
    // Nobody waits for nothing.
    if (count(state::running) + count(state::leaving) == 0)
      CAF_CHECK_EQUAL(book_.waiting(), 0u);
    if (held_.empty() && !draining_)
      CAF_CHECK(book_.may_claim());
  }

  void started(delivery_number n) {
    CAF_CHECK(watched_ == 0);
    auto& row = held_.at(n);
    CAF_CHECK(row.is == state::waiting);
    for (const auto& [number, s] : held_) {
      CAF_CHECK(s.id != row.id || s.is != state::running);
      if (number < n && s.is == state::waiting)
        CAF_CHECK(is_busy(s.id) || has_company(number, s.key));
      if (row.key == 0 || number == n || s.key != row.key)
        continue;
      CAF_CHECK(s.is != state::running);
      if (which_ == rows::each_once_by_key)
        CAF_CHECK(number > n);
    }
    row.is = state::running;
    if (!row.suspect)
      return;
    CAF_CHECK_EQUAL(count(state::waiting) + count(state::leaving), 0u);
    watched_ = n;
    watch_ends_ = now_ + 250ms;
  }

  bool is_busy(std::int64_t id) const {
    for (const auto& [number, s] : held_)
      if (s.id == id && s.is != state::waiting)
        return true;
    return false;
  }

  bool has_company(delivery_number n, std::uint32_t key) const {
    return key != 0 && std::ranges::any_of(held_, [&](const auto& other) {
             return other.first != n && other.second.key == key;
           });
  }

  void left(delivery_number n) {
    CAF_CHECK(held_.at(n).is == state::waiting);
    held_.at(n).is = state::leaving;
  }

  test::random& dice_;
  rows which_;
  lock_book locks_;
  in_work book_{locks_};
  instant now_ = start;
  delivery_number number_ = 0;
  std::map<delivery_number, seen> held_;
  delivery_number watched_ = 0;
  instant watch_ends_ = start;
  bool draining_ = false;
};

} // namespace

CAF_TEST(whatever is claimed no row runs twice at once and suspects are alone) {
  test::random dice;
  for (const auto which :
       {rows::ten_over_and_over, rows::ten_by_key, rows::each_once_by_key})
    for (int round = 0; round < 50; ++round) {
      queue_model queue{dice, which};
      for (int i = 0; i < 400; ++i)
        queue.step();
      queue.end();
    }
}
