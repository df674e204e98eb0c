#define CAF_SUITE drain_order
#include "inbox/test/unit.hpp"

#include "inbox/actors/service/drain_order.hpp"

using namespace inbox::actors;

namespace {

using positions = std::vector<std::size_t>;

drain_order order_of(std::initializer_list<drain_stage> stages) {
  drain_order order;
  for (const auto stage : stages)
    order.add([stage] { return stage; });
  return order;
}

} // namespace

CAF_TEST(actors are served until the handlers that may ask them have ended) {
  using enum drain_stage;
  auto order = order_of({actors, jobs, asking_actors, jobs});
  CAF_CHECK(order.advance(false) == (positions{1, 3}));
  order.on_end(1);
  CAF_CHECK(order.advance(false).empty());
  order.on_end(3);
  CAF_CHECK(order.advance(false) == positions{2});
  CAF_CHECK(!order.is_draining(0));
  order.on_end(2);
  CAF_CHECK(order.advance(false) == positions{0});
}

CAF_TEST(a queue can be put first and a hurried stop takes the rest once) {
  using enum drain_stage;
  auto order = order_of({actors, jobs, actors});
  order.put_first(2);
  CAF_CHECK(order.advance(false) == (positions{1, 2}));
  CAF_CHECK(order.advance(true) == positions{0});
  CAF_CHECK(order.advance(true).empty());
}
