#define CAF_SUITE code_waits
#include "inbox/test/unit.hpp"

#include "inbox/durable/code_waits.hpp"

using namespace inbox;

namespace {

struct watching_process {
  /// "a" for each search for all actors in that time, and "u" for each one for
  /// the unsigned. The others are only counted.
  std::string run(duration time) {
    using enum code_wait_searches::scope;
    std::string searched;
    for (const auto end = now + time; now < end; now += searches.pause()) {
      const auto scope = searches.next(marks, now);
      if (scope == none)
        continue;
      if (scope == all_actors || scope == unsigned_actors)
        searched += scope == all_actors ? 'a' : 'u';
      else
        ++near_searches;
      if (!std::exchange(fails, false))
        searches.on_searched(scope, std::exchange(finds, false), now);
    }
    return searched;
  }

  time_point now{1000h};
  code_wait_searches searches{"@own", now};
  std::set<std::string> marks{"@own 0", "@other 0"};
  int near_searches = 0;
  bool finds = false; ///< in its next search
  bool fails = false; ///< in its next search
};

} // namespace

CAF_TEST(an idle process searches once and ignores its own mark) {
  watching_process process;
  CAF_CHECK_EQUAL(process.run(1h), "a");
  process.marks = {"@own 1", "@other 0"};
  CAF_CHECK_EQUAL(process.run(1h), "");
  CAF_CHECK(process.searches.pause() <= 8s);
}

CAF_TEST(a process searches when another leaves an actor or ends) {
  watching_process process;
  CAF_CHECK_EQUAL(process.run(1s), "a");
  process.marks = {"@own 0", "@other 1"};
  CAF_CHECK_EQUAL(process.run(5s), "u");
  CAF_CHECK_EQUAL(process.run(1h), "a");
  process.marks = {"@own 0"};
  CAF_CHECK_EQUAL(process.run(1h), "a");
}

CAF_TEST(a search that fails or finds actors is repeated) {
  watching_process process;
  process.fails = true;
  process.finds = true;
  CAF_CHECK_EQUAL(process.run(1h), "aauuuuuu");
}

CAF_TEST(an actor that a process without a mark has left is found in a minute) {
  watching_process process;
  CAF_CHECK_EQUAL(process.run(1h), "a");
  CAF_CHECK(process.near_searches >= 55 && process.near_searches <= 65);
}

CAF_TEST(a process keeps searching beside an older one or without heartbeats) {
  for (const auto& marks :
       {std::set<std::string>{"@own 0", ""}, std::set<std::string>{}}) {
    watching_process process;
    process.marks = marks;
    CAF_CHECK_GREATER(process.run(1h).size(), 360U);
  }
}
