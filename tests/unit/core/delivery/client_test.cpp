#define CAF_SUITE client
#include "inbox/test/deliveries.hpp"

#include <stdexcept>

#include "inbox/delivery/handler_adapt.hpp"

using namespace inbox;
using plays = column_role;
using test::refusal;
using test::unbox;

namespace {

struct shop_db {
  static constexpr std::string_view name = "shop";
};

/// What a client library would have.
struct shop {
  int queries = 0;
};

} // namespace

template <>
struct inbox::client_of<shop_db> {
  using type = shop;
  using connection = shop;
};

namespace {

/// Lends one connection, or none.
struct lender : client_lender, handler_client {
  expected<handler_client*> lend(const std::stop_token&,
                                 const lent_client*) override {
    if (is_lent)
      return refuse(errc::not_started, "all are lent");
    is_lent = true;
    return this;
  }
  std::optional<failure> take_back(handler_client&) override {
    is_lent = false;
    return fault;
  }

  void* native() noexcept override { return &of; }
  bool begin(const lent_client*) override { return true; }
  std::optional<failure> end() override { return {}; }

  shop of;
  bool is_lent = false;
  std::optional<failure> fault; ///< what the handler did wrong
};

using shop_client = client<shop_db>;

struct lent_shop final : lent_client {
  void* native() noexcept override { return &of; }
  std::optional<failure> let_go() override { return {}; }
  shop of;
};

struct fixture {
  handled run(const handler& call) const {
    const auto of = test::jobs(
      {{plays::id, column_type::integer}, {plays::payload, column_type::text}});
    const auto d = test::deliver(of, {5, "x"});
    context about{d, std::make_shared<const stop_signal>()};
    const handler_scope here{nullptr, nullptr, from};
    return call(d, about);
  }

  std::shared_ptr<lender> from = std::make_shared<lender>();
};

void query(std::string_view, shop_client& by) {
  ++by->queries;
}

void ask_and_throw(std::string_view, shop_client&) {
  throw std::runtime_error{"database is locked"};
}

} // namespace

CAF_TEST_FIXTURE_SCOPE(client_tests, fixture)

CAF_TEST(C-236 a handler has a connection for its call alone) {
  const auto call = adapt([this](std::string_view, shop_client& by, context&) {
    CAF_CHECK(from->is_lent);
    ++(*by).queries;
    return drop();
  });
  CAF_CHECK_EQUAL(call.needs().asks, "shop");
  CAF_CHECK_EQUAL(call.needs().writes_in, "");
  CAF_CHECK(unbox(run(call)) == drop());
  CAF_CHECK_EQUAL(from->of.queries, 1);
  CAF_CHECK(!from->is_lent);
  (void)run(adapt(ask_and_throw));
  CAF_CHECK(!from->is_lent);
}

CAF_TEST(C-208 a transaction cannot be kept beyond the call) {
  CAF_CHECK(!std::is_move_constructible_v<transaction<shop_db>>);
  lent_shop by;
  const transaction<shop_db>* kept = nullptr;
  const auto call = adapt([&](std::string_view, transaction<shop_db>& in) {
    ++in->queries;
    kept = &in;
  });
  const auto of = test::jobs(
    {{plays::id, column_type::integer}, {plays::payload, column_type::text}});
  const auto d = test::deliver(of, {5, "x"});
  context about{d, std::make_shared<const stop_signal>(), &by};
  CAF_CHECK(unbox(call(d, about)) == ack());
  CAF_REQUIRE(kept != nullptr);
  std::string told;
  try {
    ++(*kept)->queries;
  } catch (const std::logic_error& e) {
    told = e.what();
  }
  CAF_CHECK(told.find("after its handler had returned") != told.npos);
  CAF_CHECK_EQUAL(by.of.queries, 1);
}

CAF_TEST(C-236 a handler without a connection does not begin) {
  from->is_lent = true;
  CAF_CHECK(refusal(run(adapt(query))).code() == errc::not_started);
  CAF_CHECK_EQUAL(from->of.queries, 0);
}

CAF_TEST(a handler that leaves something undone is not acknowledged) {
  from->fault = left_open();
  CAF_CHECK(refusal(run(adapt(query))) == left_open());
  // One that failed has said why.
  CAF_CHECK(refusal(run(adapt(ask_and_throw))).message().find("is locked")
            != std::string::npos);
}

CAF_TEST(a write that would wait for its own handler explains the exception) {
  from->fault = failure{errc::would_block_itself, "use the transaction"};
  CAF_CHECK(refusal(run(adapt(ask_and_throw))) == *from->fault);
  CAF_CHECK(unbox(run(adapt(query))) == ack()); // which the handler has caught
}

CAF_TEST(a handler of a batch has a connection too) {
  const auto of = test::jobs(
    {{plays::id, column_type::integer}, {plays::payload, column_type::text}});
  const auto call = adapt([](batch<std::string_view>& rows, shop_client& by) {
    by->queries += int(rows.size());
    rows[1].retry();
  });
  CAF_CHECK_EQUAL(call.asks, "shop");
  const std::vector<shared_delivery> rows{
    std::make_shared<const delivery>(test::deliver(of, {1, "a"})),
    std::make_shared<const delivery>(test::deliver(of, {2, "b"}))};
  const handler_scope here{nullptr, nullptr, from};
  const auto went = call.call(rows, std::make_shared<const stop_signal>());
  CAF_CHECK_EQUAL(from->of.queries, 2);
  CAF_CHECK(unbox(went.at(0)) == ack());
  CAF_CHECK(unbox(went.at(1)) == retry());
  from->is_lent = true;
  for (const auto& none :
       call.call(rows, std::make_shared<const stop_signal>()))
    CAF_CHECK(refusal(none).code() == errc::not_started);
}

CAF_TEST(outside of a service nobody lends a connection) {
  from = nullptr;
  CAF_CHECK(refusal(run(adapt(query))).code() == errc::handler_failed);
}

CAF_TEST_FIXTURE_SCOPE_END()
