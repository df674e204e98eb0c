#define CAF_SUITE metrics
#include "inbox/test/unit.hpp"

#include "inbox/monitor/metrics.hpp"

using namespace inbox;

namespace {

bool has_line(const std::string& text, const std::string& line) {
  return text.find("\n" + line + "\n") != std::string::npos;
}

} // namespace

CAF_TEST(each figure has its help its type and a sample for each queue) {
  service_snapshot now;
  now.queues.resize(2);
  now.queues[0].name = "mails";
  now.queues[0].acked = 7;
  now.queues[0].extension_lateness = 1'500'000;
  now.queues[1].name = "a \"b\"";
  now.sessions_open = 3;
  const auto text = to_metrics(now);
  CAF_CHECK(has_line(text, "# TYPE inbox_acked_rows_total counter"));
  CAF_CHECK(has_line(text, "inbox_acked_rows_total{queue=\"mails\"} 7"));
  CAF_CHECK(has_line(text, "inbox_acked_rows_total{queue=\"a \\\"b\\\"\"} 0"));
  CAF_CHECK(has_line(text, "# TYPE inbox_held_rows gauge"));
  CAF_CHECK(has_line(text, "inbox_claims_total{queue=\"mails\"} 0"));
  CAF_CHECK(
    has_line(text, "inbox_extension_lateness_seconds{queue=\"mails\"} 1.5"));
  CAF_CHECK(has_line(text, "inbox_sessions_open 3"));
}

CAF_TEST(spans of time are counted up to their bounds) {
  actors::time_counter calls;
  for (const auto span : {duration{10}, duration{3ms}, duration{20h}})
    calls.add(span);
  metrics_text to;
  to.begin("took_seconds", "A span", metrics_text::kind::histogram);
  to.add("q=\"1\"", calls.seen());
  const auto text = std::move(to).take();
  CAF_CHECK(has_line(text, "took_seconds_bucket{q=\"1\",le=\"0.001\"} 1"));
  CAF_CHECK(has_line(text, "took_seconds_bucket{q=\"1\",le=\"0.005\"} 2"));
  CAF_CHECK(has_line(text, "took_seconds_bucket{q=\"1\",le=\"3600\"} 2"));
  CAF_CHECK(has_line(text, "took_seconds_bucket{q=\"1\",le=\"+Inf\"} 3"));
  CAF_CHECK(has_line(text, "took_seconds_count{q=\"1\"} 3"));
}
