#include "inbox/mysql/session.hpp"
#include "inbox/sql/answers.hpp"
#include "inbox/store/executor.hpp"

namespace inbox::mysql {

namespace {

using sql::keyed_call;

class holder final : public sql::key_holder {
public:
  holder(session& on, prepared_queue& with, time_point now)
    : on_{on}, with_{with}, set_{with.set()}, now_{now}, retries_{on} {}

  const sized_claim& claim(std::uint32_t wanted) const noexcept override {
    return with_.claim(wanted);
  }

  expected<shared_rows> read(const keyed_call& call) override {
    return retries_.run([&] { return read_once(call); });
  }

  expected<bool> write(const settlement& s) override {
    auto hit = retries_.run([&] { return write_once(s); });
    // A single statement commits by itself, also when its answer does not
    // arrive.
    if (!hit && on_.on.is_lost() && set_.at(s.what).size() == 1)
      return std::unexpected(sql::unknown_after(hit.error()));
    return hit;
  }

  expected<claimed_rows> fetch(claimed_rows taken) override {
    return fetch_rows(on_, with_, now_, std::move(taken));
  }

  void lose(const failure& why) override { on_.on.lose(why); }

private:
  /// Stops at a statement that finds no row, since the others would not find it
  /// either.
  expected<shared_rows> read_once(const keyed_call& call) {
    bindings with{.of = set_.of(),
                  .now = now_,
                  .key = call.key,
                  .bounds = with_.bounds(),
                  .skipped = call.skipped};
    const auto id = call.id ? call.id->view() : value_view{};
    if (call.id)
      with.ids = {&id, 1};
    if (const auto* by_key = with_.claim_by_key(set_.of().rows_a_session());
        by_key && call.what == event::claim)
      return run_key_claim(on_, *by_key, with, std::nullopt)
        .transform([](answer found) { return std::move(found.rows); });
    shared_rows rows = std::make_shared<row_set>();
    for (const auto& text : call.texts) {
      auto done = on_.run(text, with,
                          call.what == event::acquire ? with_.counts()
                                                      : std::nullopt);
      // The first statement has committed an attempt that no handler will make.
      // If it cannot be taken back, the job pays as for a crash.
      if (!done && call.what == event::acquire && &text != call.texts.data())
        for (const auto& undo : set_.at(event::release))
          (void)on_.run(undo, with);
      if (!done)
        return std::unexpected(done.error());
      if (done->rows)
        rows = std::move(done->rows);
      else if (done->affected == 0)
        break;
    }
    return rows;
  }

  /// @returns whether the row was still there.
  expected<bool> write_once(const settlement& s) {
    const auto texts = set_.at(s.what);
    if (texts.size() == 1)
      return write_row(on_, with_, s, now_);
    return on_.on.begin().and_then([&] {
      return store::end_transaction(*on_.owner, write_row(on_, with_, s, now_));
    });
  }

  session& on_;
  prepared_queue& with_;
  const statement_set& set_;
  time_point now_;
  conflict_retries retries_;
};

} // namespace

trip_result run_advisory(session& on, const trip& request, time_point now) {
  auto with = on.queue_of(request.statements);
  // Closing the connection frees the keys that no statement can unlock now.
  if (!with && !on.keyed.empty())
    on.on.lose({errc::connection_lost, with.error().message()});
  if (!with)
    return all_failed(request, with.error());
  holder keys{on, **with, now};
  return on.forget_if_changed(
    request, sql::run_keyed(keys, *on.owner, on.keyed, request, now));
}

} // namespace inbox::mysql
