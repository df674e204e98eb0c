#define CAF_SUITE tracer
#include "inbox/test/deliveries.hpp"

#include <stdexcept>

#include "inbox/delivery/tracer.hpp"
#include "inbox/table/new_rows.hpp"
#include "inbox/values/trace.hpp"

using namespace inbox;
using plays = column_role;

namespace {

delivery make_row(const std::string& headers) {
  return test::deliver(test::jobs({{plays::id, column_type::integer},
                                   {plays::attempt, column_type::integer},
                                   {plays::headers, column_type::json},
                                   {plays::payload, column_type::unknown}}),
                       {7, 2, value::json(headers), "x"});
}

const std::string trace_id = "4bf92f3577b34da6a3ce929d0e0e4736";
const std::string parent = "00-" + trace_id + "-00f067aa0ba902b7-01";
const std::string child = "00-" + trace_id + "-b7ad6b7169203331-01";
const std::string in_a_trace = R"({"lang": "en", "traceparent": ")" + parent
                               + R"(", "tracestate": "v=1"})";

/// Sends messages, whose headers `sent` has.
class post {
public:
  publisher sends() {
    return traced(publisher{[this](const outgoing& m) -> expected<void> {
      sent.push_back(m.headers);
      return {};
    }});
  }

  std::vector<header_map> sent;
};

handler sending(const publisher& by, header_map own = {}) {
  return handler{[by, own](const delivery&, context&) -> handled {
    return by(outgoing{"x", "", own}).transform([] { return ack(); });
  }};
}

handled call(const handler& which, const delivery& d) {
  context about{d, std::make_shared<const stop_signal>()};
  return which(d, about);
}

} // namespace

CAF_TEST(what a handler sends has the trace of its delivery and no more) {
  post to;
  (void)call(traced(sending(to.sends()), {}), make_row(in_a_trace));
  (void)call(traced(sending(to.sends(), {{"traceparent", "own"}}), {}),
             make_row(in_a_trace));
  (void)call(traced(sending(to.sends()), {}),
             make_row(R"({"tracestate": "v=1"})"));
  (void)to.sends()(outgoing{"x"});
  CAF_REQUIRE_EQUAL(to.sent.size(), 4u);
  CAF_CHECK(
    (to.sent[0] == header_map{{"traceparent", parent}, {"tracestate", "v=1"}}));
  CAF_CHECK((to.sent[1] == header_map{{"traceparent", "own"}}));
  CAF_CHECK(to.sent[2].empty());
  CAF_CHECK(to.sent[3].empty()); // no handler runs any more
}

CAF_TEST(a tracer hears of a call and says how the trace goes on) {
  post to;
  std::string told;
  const auto traces = [&told](const traced_call& c) -> trace_span {
    told += std::string{c.queue} + " " + c.id.to_display() + " "
            + std::to_string(c.attempt) + " " + std::string{c.traceparent};
    return {child, [&told](const handled& answer) {
              told += answer == ack() ? ", done" : ", failed";
            }};
  };
  CAF_CHECK(call(traced(sending(to.sends()), traces), make_row(in_a_trace))
            == ack());
  CAF_CHECK_EQUAL(told, "emails 7 2 " + parent + ", done");
  CAF_CHECK_EQUAL(to.sent.at(0).at("traceparent"), child);
  CAF_CHECK_EQUAL(to.sent.at(0).at("tracestate"), "v=1");
}

CAF_TEST(a tracer that throws ends no delivery) {
  post to;
  const auto begins = [](const traced_call&) -> trace_span {
    throw std::runtime_error{"no collector"};
  };
  const auto ends = [](const traced_call&) -> trace_span {
    return {"", [](const handled&) { throw std::runtime_error{"full"}; }};
  };
  for (const tracer& by : {tracer{begins}, tracer{ends}})
    CAF_CHECK(call(traced(sending(to.sends()), by), make_row(in_a_trace))
              == ack());
  CAF_CHECK_EQUAL(to.sent.at(1).at("traceparent"), parent);
}

CAF_TEST(of a batch only one row has what is sent) {
  post to;
  int spans = 0;
  const auto counts = [&spans](const traced_call&) -> trace_span {
    return {"", [&spans](const handled&) { ++spans; }};
  };
  const batch_handler plain{[by = to.sends()](auto rows, const auto&) {
    (void)by(outgoing{"x"});
    return std::vector<handled>(rows.size(), ack());
  }};
  const auto shared = std::make_shared<const delivery>(make_row(in_a_trace));
  const std::vector rows{shared, shared};
  const auto signal = std::make_shared<const stop_signal>();
  const auto all = traced(plain, counts);
  all(std::span{rows}.first(1), signal);
  all(rows, signal);
  CAF_CHECK_EQUAL(spans, 3);
  CAF_CHECK_EQUAL(to.sent.at(0).size(), 2u);
  CAF_CHECK(to.sent.at(1).empty());
}

CAF_TEST(a row that is enqueued keeps its own headers beside the trace) {
  const auto t = test::jobs({{plays::id, column_type::integer},
                             {plays::headers, column_type::json},
                             {plays::payload, column_type::unknown}})
                   ->description();
  const auto put = [&t](row_values row) {
    const trace_scope here{[] { return header_map{{"traceparent", parent}}; }};
    put_trace(t, 0, row);
    return row;
  };
  const auto text = [](const row_values& row, std::size_t at) {
    return std::string{row.values.at(at).view().as_text().value_or("")};
  };
  CAF_CHECK_EQUAL(text(put({{1, 2}, {value::json(R"({"a":"b"})"), "x"}}), 0),
                  R"({"a":"b","traceparent":")" + parent + "\"}");
  const auto own = R"({"traceparent":"o"})";
  CAF_CHECK_EQUAL(text(put({{1, 2}, {value::json(own), "x"}}), 0), own);
  const auto left_out = put({{2}, {"x"}});
  CAF_CHECK((left_out.columns == std::vector<std::uint16_t>{2, 1}));
  CAF_CHECK_EQUAL(text(left_out, 1), R"({"traceparent":")" + parent + "\"}");
}

CAF_TEST(trace headers count in any case) {
  post to;
  const auto row = make_row(R"({"TraceState": "v=1", "Traceparent": " )"
                            + parent + "\"}");
  (void)call(traced(sending(to.sends()), {}), row);
  (void)call(traced(sending(to.sends(), {{"TRACEPARENT", child}}), {}), row);
  CAF_CHECK((to.sent.at(0)
             == header_map{{"traceparent", parent}, {"tracestate", "v=1"}}));
  CAF_CHECK((to.sent.at(1) == header_map{{"TRACEPARENT", child}}));
}

CAF_TEST(an invalid traceparent is ignored with its tracestate) {
  const auto is_trace = [](const std::string& text) {
    return !find_trace({{"traceparent", text}, {"tracestate", "v=1"}}).empty();
  };
  const auto fields = parent.substr(2);
  for (const auto& invalid : std::vector<std::string>{
         "", " ", "00-a-b-01", parent + "-more", parent.substr(1),
         "ff" + fields, "0A" + fields, "01" + fields + "x",
         "01" + fields + "-\r\n",
         "00-" + std::string(32, '0') + "-00f067aa0ba902b7-01",
         "00-" + trace_id + "-0000000000000000-01"})
    CAF_CHECK(!is_trace(invalid));
  CAF_CHECK(is_trace("01" + fields + "-more"));
}
