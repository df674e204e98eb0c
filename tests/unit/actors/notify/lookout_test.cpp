#define CAF_SUITE lookout
#include "inbox/test/unit.hpp"

#include "inbox/actors/notify/lookout.hpp"

using namespace inbox;
using namespace inbox::actors;
using test::unbox;

namespace {

/// Each letter is a post, and the text of its probe: "p" waits for pauses, "a"
/// and "b" for rows.
struct fixture : prober {
  fixture() { out.keep(); }

  expected<std::vector<std::size_t>> probe(std::span<const probe_order> all,
                                           time_point) override {
    now += takes;
    std::vector<std::size_t> found;
    for (std::size_t i = 0; i < all.size(); ++i) {
      asked += all[i].asks->text;
      if (due.find(all[i].asks->text) != due.npos)
        found.push_back(i);
    }
    if (is_lost)
      return refuse(errc::connection_lost, "cut");
    return found;
  }

  post post_of(const statement*& asks, duration interval) {
    const auto name = asks->text;
    watches[name]->is_quiet = true;
    return {interval, [&asks] { return probe_order{asks}; },
            [this, name](duration) { woken += name; }, watches[name],
            name == "p"};
  }

  /// Waits for the next turn. @returns who was asked for, and who was woken.
  std::string look(bool has_session = true) {
    now += out.time_left(instant::max());
    (void)out.look(has_session ? this : nullptr);
    return std::exchange(asked, {}) + "/" + std::exchange(woken, {});
  }

  /// How often everybody is woken unasked, and the look that follows.
  std::string turns_of_rest() {
    int turns = 0;
    auto last = look();
    for (; last == "/pab"; last = look())
      ++turns;
    return std::to_string(turns) + " then " + last;
  }

  instant now{1h};
  duration takes{};
  bool is_lost = false;
  std::string due, asked, woken;
  const statement texts[3] = {{"p", {}}, {"a", {}}, {"b", {}}};
  const statement* asks[3] = {&texts[0], &texts[1], &texts[2]};
  std::map<std::string, std::shared_ptr<queue_watch>> watches{
    {"p", std::make_shared<queue_watch>()},
    {"a", std::make_shared<queue_watch>()},
    {"b", std::make_shared<queue_watch>()}};
  lookout out{
    {post_of(asks[0], 950ms), post_of(asks[1], 1s), post_of(asks[2], 1s)},
    [this] { return now; },
    host_now};
};

} // namespace

CAF_TEST_FIXTURE_SCOPE(lookout_tests, fixture)

CAF_TEST(pauses and quiet queues share one trip that wakes nobody) {
  for (int i = 0; i < 40; ++i)
    CAF_CHECK_EQUAL(look(), "pab/");
  CAF_CHECK(now == instant{1h} + 40 * 950ms);
  CAF_CHECK(!unbox(out.look(this)));
}

CAF_TEST(who has something to do is woken) {
  watches["a"]->is_quiet = false;
  due = "ab";
  CAF_CHECK_EQUAL(look(), "pb/b");
}

CAF_TEST(who has no probe looks for itself) {
  asks[0] = nullptr;
  due = "b";
  CAF_CHECK_EQUAL(look(), "ab/pb");
}

CAF_TEST(everybody looks for itself while the database cannot be asked) {
  CAF_CHECK_EQUAL(look(false), "/pab");
  is_lost = true;
  CAF_CHECK_EQUAL(look(), "pab/pab");
  is_lost = false;
  CAF_CHECK_EQUAL(look(), "pab/");
}

CAF_TEST(after a slow trip everybody looks for itself and a pause waits for none) {
  takes = 200ms;
  CAF_CHECK_EQUAL(look(), "pab/");
  CAF_CHECK_EQUAL(turns_of_rest(), "0 then ab/p"); // it may have met a lock
  for (int i = 0; i < 6; ++i)
    turns_of_rest();
  CAF_CHECK_EQUAL(turns_of_rest(), "21 then ab/p");
  takes = 10s;
  for (int i = 0; i < 3; ++i)
    turns_of_rest();
  takes = 1ms;
  CAF_CHECK_EQUAL(turns_of_rest(), "64 then ab/p"); // a minute at most
  CAF_CHECK_EQUAL(look(), "pab/");
}

CAF_TEST(after a slow trip a pause is asked for again without any queue) {
  takes = 50ms;
  CAF_CHECK_EQUAL(look(), "pab/");
  takes = 1ms;
  watches["a"]->is_quiet = watches["b"]->is_quiet = false;
  now += 5s;
  CAF_CHECK_EQUAL(look(), "p/");
}

CAF_TEST(a lookout that leaves has everybody look at once) {
  out.leave();
  CAF_CHECK_EQUAL(woken, "pab");
  CAF_CHECK(!watches["p"]->is_kept);
}

CAF_TEST_FIXTURE_SCOPE_END()
