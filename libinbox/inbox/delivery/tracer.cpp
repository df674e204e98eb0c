#include "inbox/delivery/tracer.hpp"

#include "inbox/delivery/cells/role_cell.hpp"
#include "inbox/delivery/delivery.hpp"
#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/values/trace.hpp"

namespace inbox {

namespace {

/// The trace of one row while its handler runs.
class row_trace {
public:
  row_trace(const tracer& by, const delivery& d) : row_{&d} {
    if (by)
      begin(by, {});
  }

  /// The span of a step, within the trace of this thread.
  row_trace(const tracer& by, const delivery& d, std::string_view step)
    : row_{&d} {
    if (const auto* parent = trace_scope::here())
      parent_ = *parent;
    begin(by, step);
  }

  /// For what the handler sends.
  header_map headers() const {
    auto all = parent();
    if (!span_.traceparent.empty())
      all.insert_or_assign(std::string{traceparent_header}, span_.traceparent);
    return all;
  }

  void end(const handled& answer) const noexcept {
    try {
      if (span_.end)
        span_.end(answer);
    } catch (...) { // a trace is not worth a row
    }
  }

private:
  header_map parent() const {
    return parent_ ? *parent_ : detail::trace_of(*row_);
  }

  void begin(const tracer& by, std::string_view step) noexcept {
    try {
      const auto headers = parent();
      const auto text = [&headers](std::string_view name) -> std::string_view {
        const auto found = headers.find(name);
        return found == headers.end() ? "" : std::string_view{found->second};
      };
      span_ = by({row_->of().name, row_->id(), row_->attempt().value_or(1),
                  text(traceparent_header), text(tracestate_header), step,
                  detail::actor_key_of(*row_)});
    } catch (...) {
    }
  }

  const delivery* row_;
  std::optional<header_map> parent_; ///< instead of the row's headers
  trace_span span_;
};

} // namespace

handler traced(handler to, tracer by) {
  const auto needs = to.needs();
  const auto types = to.types();
  return handler{[to = std::move(to), by = std::move(by)](const delivery& d,
                                                          context& about) {
                   const row_trace trace{by, d};
                   const trace_scope here{[&trace] { return trace.headers(); }};
                   auto answer = to(d, about);
                   trace.end(answer);
                   return answer;
                 },
                 needs, types};
}

batch_handler traced(batch_handler to, tracer by) {
  to.call = [to, by = std::move(by)](auto rows, const auto& signal) {
    std::vector<row_trace> traces;
    if (by || rows.size() == 1)
      for (const auto& d : rows)
        traces.emplace_back(by, *d);
    std::optional<trace_scope> here;
    if (rows.size() == 1)
      here.emplace([&traces] { return traces.front().headers(); });
    auto answers = to(rows, signal);
    for (auto i = traces.size(); i-- > 0;)
      traces[i].end(answers[i]);
    return answers;
  };
  return to;
}

header_map detail::trace_of(const delivery& job) {
  return job.of().holds_actors
           ? header_map{}
           : find_trace(job.headers().value_or(header_map{}));
}

std::string_view detail::actor_key_of(const delivery& job) {
  if (!job.of().holds_actors)
    return {};
  return store::bare_key(job.of(), role_text(job, column_role::unique_key));
}

expected<void> detail::trace_step(const tracer& by, const delivery& job,
                                  std::string_view step,
                                  const std::function<expected<void>()>& run) {
  if (!by)
    return run();
  const row_trace trace{by, job, step};
  const trace_scope here{[&trace] { return trace.headers(); }};
  auto ran = run();
  trace.end(ran.transform([] { return ack(); }));
  return ran;
}

publisher traced(publisher to) {
  return publisher{[to = std::move(to)](const outgoing& message) {
    const auto* trace = trace_scope::here();
    if (!trace || has_traceparent(message.headers))
      return to(message);
    auto sent = message;
    sent.headers.insert(trace->begin(), trace->end());
    return to(sent);
  }};
}

} // namespace inbox
