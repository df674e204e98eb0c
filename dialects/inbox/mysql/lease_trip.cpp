#include "inbox/mysql/lease_rows.hpp"
#include "inbox/sql/batch_write.hpp"

namespace inbox::mysql {

namespace {

using sql::row_batch;

/// Settles, extends and claims in one transaction. A port of `write_batch`.
class lease_trip {
public:
  lease_trip(session& on, prepared_queue& with, const trip& request,
             time_point now)
    : on_{on},
      with_{with},
      request_{request},
      now_{now},
      rows_{on, with, now},
      retries_{on} {}

  trip_result run() {
    auto rows = sql::writes_of(request_.settlements, result_.settlements);
    rows.append_range(sql::writes_of(request_.extensions, result_.extensions));
    rows.append_range(
      sql::read_backs_of(request_.read_backs, result_.read_backs));
    if (!rows.empty() || request_.claim)
      sql::write_batch(*this, row_batch{sql::gather(std::move(rows)),
                                        request_.claim.has_value()});
    return std::move(result_);
  }

  expected<void> commit(const row_batch& batch) {
    if (batch.claims || parts_in(batch) > 1
        || !rows_.is_one_statement(batch.rows.front().lead()))
      return in_transaction(batch);
    // A single statement commits by itself, even if its reply never arrives.
    return rows_.write_once(batch.rows.front()).map_error([&](failure why) {
      return on_.on.is_lost() ? sql::unknown_after(why) : why;
    });
  }

  bool may_retry(const row_batch&, const failure& why) {
    return retries_.allow(why);
  }

  bool may_split(const row_batch&, const failure& why) {
    return !on_.on.is_lost() && !sql::is_left_to_sender(request_, why);
  }

  static auto split(const row_batch& batch) { return sql::parts_of(batch); }

  void report(const row_batch& batch, settled::how went, const failure& why) {
    rows_.answers().put(batch.rows, went, why);
    if (batch.claims)
      result_.claim = tl::make_unexpected(
        sql::of_event(why, with_.set(), event::claim));
  }

private:
  expected<void> in_transaction(const row_batch& batch) {
    auto done = on_.on.begin();
    for (std::size_t i = 0; done && i < batch.rows.size(); ++i)
      done = request_.expects_failure ? rows_.write_once(batch.rows[i])
                                      : rows_.write(batch.rows[i]);
    // A claim that fails ends the transaction, since it may have written
    // leases.
    if (done && batch.claims)
      done = claim_rows(on_, with_, *request_.claim, now_)
               .map([this](claimed_rows rows) {
                 result_.claim = std::move(rows);
               });
    if (done)
      done = on_.on.commit();
    if (!done)
      on_.on.roll_back();
    return done;
  }

  session& on_;
  prepared_queue& with_;
  const trip& request_;
  time_point now_;
  lease_rows rows_;
  conflict_retries retries_;
  trip_result result_;
};

} // namespace

trip_result run_lease(session& on, const trip& request, time_point now) {
  auto with = on.queue_of(request.statements);
  if (!with)
    return all_failed(request, with.error());
  auto result = lease_trip{on, **with, request, now}.run();
  end_turn(on, *request.statements);
  return on.forget_if_changed(request, std::move(result));
}

} // namespace inbox::mysql
