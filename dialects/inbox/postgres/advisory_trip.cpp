#include "inbox/postgres/session.hpp"
#include "inbox/sql/answers.hpp"

namespace inbox::postgres {

namespace {

using sql::keyed_call;

class holder final : public sql::key_holder {
public:
  holder(session& on, const statement_set& set, time_point now)
    : on_{on}, set_{set}, now_{now}, retries_{on} {}

  const sized_claim& claim(std::uint32_t wanted) const noexcept override {
    return set_.claim(wanted);
  }

  expected<shared_rows> read(const keyed_call& call) override {
    const auto id = call.id ? std::optional{call.id->view()} : std::nullopt;
    std::vector<statement> guarded;
    if (const auto guard = set_.at(event::guard);
        on_.on.is_citus() && !id && call.key.empty()) {
      guarded.assign(guard.begin(), guard.end());
      guarded.insert(guarded.end(), call.texts.begin(), call.texts.end());
    }
    auto came = run(
      guarded.empty() ? call.texts : guarded,
      {.of = set_.of(), .now = now_, .key = call.key, .skipped = call.skipped},
      id);
    if (!came)
      return std::unexpected(came.error());
    if (!came->is_done())
      return std::unexpected(*came->why);
    return read_rows(came->results.back().get());
  }

  expected<bool> write(const settlement& s) override {
    auto came = due_step(on_, set_, s.what).and_then([&](duration step) {
      return run(set_.at(s.what),
                 {.of = set_.of(),
                  .now = now_,
                  .delay = s.delay,
                  .error = s.error,
                  .bounds = {step}},
                 s.id.view());
    });
    return came.and_then(commit_result).transform([&] {
      return !set_.checks_hold(s.what)
             || affected_by(came->results.back().get()) > 0;
    });
  }

  expected<claimed_rows> fetch(claimed_rows taken) override {
    return fetch_rows(on_, set_, now_, std::move(taken));
  }

  void lose(const failure& why) override { on_.on.lose(why); }

private:
  /// Runs the statements of an event in one transaction. When the server gave
  /// it up for the sake of others, it is run again.
  expected<segment_result> run(std::span<const statement> texts, bindings with,
                               const std::optional<value_view>& id) {
    if (id)
      with.ids = {&*id, 1};
    for (;;) {
      segment steps;
      if (auto added = add_steps(steps, on_, texts, with); !added)
        return std::unexpected(added.error());
      auto came = on_.run(steps);
      if (came.is_done() || !retries_.allow(steps, came))
        return came;
    }
  }

  session& on_;
  const statement_set& set_;
  time_point now_;
  conflict_retries retries_;
};

} // namespace

trip_result run_advisory(session& on, const trip& request, time_point now) {
  holder keys{on, *request.statements, now};
  return sql::run_keyed(keys, *on.owner, on.keyed, request, now);
}

} // namespace inbox::postgres
