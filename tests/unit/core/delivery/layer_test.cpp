#define CAF_SUITE layer
#include "inbox/test/deliveries.hpp"

#include <stdexcept>

#include "inbox/delivery/layer.hpp"
#include "inbox/test/sanitizer.hpp"

using namespace inbox;
using plays = column_role;

namespace {

using rows = std::vector<std::shared_ptr<const delivery>>;

rows make_rows(int count) {
  const auto of = test::jobs({{plays::id, column_type::integer},
                              {plays::payload, column_type::unknown}});
  rows all;
  for (int id = 0; id < count; ++id)
    all.push_back(
      std::make_shared<const delivery>(test::deliver(of, {id, "x"})));
  return all;
}

/// Notes when a delivery comes by, and when its answer does.
handler_layer noting(std::string& to, char name) {
  return [&to, name](const delivery& d, context& about, const handler& next) {
    to += name + d.id().to_display();
    auto answer = next(d, about);
    to += '/' + d.id().to_display();
    return answer;
  };
}

/// Keeps back the rows of some ids.
handler_layer keeping(std::int64_t id) {
  return [id](const delivery& d, context& about, const handler& next) {
    return d.id().as_integer() == id ? handled{drop()} : next(d, about);
  };
}

std::vector<handled> run(const batch_handler& call, const rows& all) {
  return call(all, std::make_shared<const stop_signal>());
}

} // namespace

CAF_TEST(the first layer is the outermost) {
  std::string seen;
  const auto call = wrap({noting(seen, 'a'), noting(seen, 'b')},
                         handler{[&seen](const delivery&, context&) {
                           seen += '!';
                           return ack();
                         }});
  const auto row = make_rows(1).front();
  context about{*row, std::make_shared<const stop_signal>()};
  CAF_CHECK(call(*row, about) == ack());
  CAF_CHECK_EQUAL(seen, "a0b0!/0/0");
}

CAF_TEST(a batch is handled once within the layers of all its rows) {
  std::string seen;
  const batch_handler all{[&seen](auto passed, const auto&) {
    seen += '!' + std::to_string(passed.size());
    return std::vector<handled>(passed.size(), handled{ack()});
  }};
  const auto answers = run(wrap({noting(seen, 'a'), keeping(1)}, all),
                           make_rows(3));
  CAF_CHECK_EQUAL(seen, "a0a1/1a2!2/2/0");
  CAF_REQUIRE_EQUAL(answers.size(), 3u);
  CAF_CHECK(answers[0] == ack() && answers[1] == drop() && answers[2] == ack());
}

CAF_TEST(a row without an answer and a layer that throws have failed) {
  const auto throws = [](const delivery& d, context& about,
                         const handler& next) -> handled {
    if (d.id().as_integer() == 2)
      throw std::runtime_error{"no way"};
    return next(d, about);
  };
  const batch_handler lazy{
    [](auto, const auto&) { return std::vector<handled>{handled{ack()}}; }};
  const auto answers = run(wrap({throws}, lazy), make_rows(3));
  CAF_CHECK(answers[0] == ack());
  CAF_CHECK_EQUAL(answers[1].error().code(), errc::handler_failed);
  CAF_CHECK_NOT_EQUAL(answers[2].error().message().find("no way"),
                      std::string::npos);
  CAF_CHECK(run(wrap({keeping(0)}, lazy), make_rows(1)).front() == drop());
}

CAF_TEST(a batch of the largest size passes its layers) {
  std::size_t count = 0;
  const batch_handler all{[&count](auto passed, const auto&) {
    count = passed.size();
    return std::vector<handled>(passed.size(), handled{ack()});
  }};
  // The sanitizer makes stack frames several times as large.
  const auto size = most_layered_rows / (test::has_address_sanitizer ? 4 : 1);
  std::string seen;
  run(wrap({noting(seen, 'a'), noting(seen, 'b'), keeping(-1)}, all),
      make_rows(size));
  CAF_CHECK_EQUAL(count, size);
}

CAF_TEST(a message passes its layers on the way out) {
  std::string sent;
  const publisher to{[&sent](const outgoing& m) -> expected<void> {
    sent += m.name;
    return {};
  }};
  const publish_layer names = [](const outgoing& m, const publisher& next) {
    return next(outgoing{m.name + "!", m.payload, m.headers});
  };
  const publish_layer throws = [](const outgoing& m,
                                  const publisher& next) -> expected<void> {
    if (m.name == "bad!")
      throw std::runtime_error{"no way"};
    return next(m);
  };
  const auto out = wrap({names, throws}, to);
  CAF_CHECK(out(outgoing{"good"}).has_value());
  CAF_CHECK_EQUAL(test::refusal(out(outgoing{"bad"})).code(),
                  errc::handler_failed);
  CAF_CHECK_EQUAL(sent, "good!");
}
