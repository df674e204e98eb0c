#include "inbox/actors/writer/writer_actor.hpp"

namespace inbox::actors {

namespace {

/// How long past its deadline a request waits for a transaction that runs.
constexpr duration commit_grace = 2s;

failure overdue_error(const write_request& request) {
  if (request.held_since)
    return {errc::busy, "nothing was written, because another transaction held "
                        "a lock for too long; send the request again"};
  return {errc::overloaded,
          "nothing was written, because the database did not take the request "
          "within its timeout; send it again"};
}

class writer_state {
public:
  using interface_type = writer_actor;
  static inline const char* name = "inbox.writer";

  explicit writer_state(writer_actor::pointer self) : self_{self} {}
  ~writer_state() { fail_waiting(); }
  writer_state(const writer_state&) = delete;
  writer_state& operator=(const writer_state&) = delete;

  writer_actor::behavior_type start(std::shared_ptr<writer_handle> handle,
                                    std::shared_ptr<const job_writer> jobs,
                                    write_budget budget) {
    handle_ = std::move(handle);
    jobs_ = std::move(jobs);
    budget_ = budget;
    backlog_.emplace(jobs_->lock_timeout(), jobs_->statement_timeout());
    return {
      [this](const submit_write& order) { on_request(*order.request); },
      [this](const write_ended& ended) { on_ended(ended.transaction); },
      [this](const close_writer& order) {
        fail_waiting();
        order.done.deliver({});
        self_->quit();
      },
      [this](tick due) { on_tick(due.timer); },
    };
  }

private:
  using shared_transaction = std::shared_ptr<write_transaction>;

  struct running_write {
    shared_transaction transaction;
    instant next_deadline;    ///< of its requests that are not answered
    bool has_started = false; ///< as far as is known here
  };

  static constexpr std::uint64_t mailbox_read = 0;

  void on_request(write_request& request) {
    if (auto accepted = budget_.acquire(request.bytes); !accepted)
      return answer(request, std::unexpected(accepted.error()));
    const bool needs_look = request.is_blocking
                            || request.deadline < timer_due_;
    backlog_->add(std::exchange(request, {}), instant::clock::now());
    // Requests that are in the mailbox already join the same transaction.
    if ((needs_look || backlog_->has_new_work())
        && !std::exchange(is_reading_, true))
      tell(self_, writer_actor{self_}, tick{mailbox_read});
  }

  /// A write that lost its connection had no effect. It is repeated once, as a
  /// loan that waits briefly for the pool to reconnect.
  void on_ended(const shared_transaction& ended) {
    std::erase_if(running_, [&](const running_write& write) {
      return write.transaction == ended;
    });
    auto batch = std::exchange(ended->batch, {});
    const auto& error = ended->error;
    // A caller that got an unknown outcome may have repeated its write.
    const bool has_given_up = std::ranges::any_of(
      batch.requests, [](const auto& request) { return !request.done; });
    if (error && error->cause.code() == errc::connection_lost && !ended->lost
        && !has_given_up)
      submit(std::move(batch), instant::clock::now() + 2s, error->cause);
    else
      finish(std::move(batch), error);
    advance();
  }

  void on_tick(std::uint64_t timer) {
    if (timer == mailbox_read)
      is_reading_ = false;
    else if (timer == last_timer_)
      timer_due_ = instant::max();
    advance();
  }

  void advance() {
    const auto now = instant::clock::now();
    for (auto& request : backlog_->take_overdue(now))
      conclude(request, std::unexpected(overdue_error(request)));
    for (auto& write : std::exchange(running_, {}))
      if (due_of(write) > now || !give_up_waiting(write, now))
        running_.push_back(std::move(write));
    while (auto batch = backlog_->next(now))
      submit(std::move(*batch), now + jobs_->statement_timeout(), std::nullopt);
    auto due = backlog_->next_due().value_or(instant::max());
    for (const auto& write : running_)
      due = std::min(due, due_of(write));
    if (due >= timer_due_)
      return;
    timer_due_ = due;
    tell_after(self_, writer_actor{self_},
               std::max<instant::duration>(due - now, 1ms),
               tick{++last_timer_});
  }

  void submit(write_backlog::batch batch, instant start_by,
              std::optional<failure> lost) {
    const auto& pool = jobs_->pool_of(*batch.requests.front().queue);
    const auto purpose = lost ? loan_purpose::settle : loan_purpose::other;
    const auto deadline = std::ranges::min_element(batch.requests, {},
                                                   &write_request::deadline)
                            ->deadline;
    auto write = std::make_shared<write_transaction>(std::move(batch), start_by,
                                                     std::move(lost));
    running_.push_back({.transaction = write, .next_deadline = deadline});
    auto job = [write = std::move(write), jobs = jobs_,
                writer = handle_](connection* database, const failure* why) {
      if (!write->take())
        return;
      if (database)
        write->run(*database, *jobs);
      else
        write->error = write_failure{.cause = *why};
      writer->send(write_ended{write});
    };
    pool.submit({.job = std::move(job), .purpose = purpose});
  }

  static instant due_of(const running_write& write) {
    if (!write.has_started)
      return std::min(write.next_deadline, write.transaction->start_by);
    return write.next_deadline == instant::max()
             ? instant::max()
             : write.next_deadline + commit_grace;
  }

  /// Answers the requests of a transaction that takes too long.
  /// @returns whether it has been taken back, since it had no connection yet.
  bool give_up_waiting(running_write& write, instant now) {
    auto& transaction = *write.transaction;
    if (!write.has_started && transaction.take()) {
      take_back(transaction, now);
      return true;
    }
    write.has_started = true;
    write.next_deadline = instant::max();
    for (auto& request : transaction.batch.requests)
      if (request.deadline <= now - commit_grace)
        answer(request, refuse(errc::outcome_unknown,
                               "the database did not confirm the write within "
                               "the request's timeout; check whether it took "
                               "effect before you repeat it"));
      else
        write.next_deadline = std::min(write.next_deadline, request.deadline);
    return false;
  }

  void take_back(write_transaction& late, instant now) {
    auto batch = std::exchange(late.batch, {});
    const auto is_overdue = [&](const write_request& request) {
      return now >= std::min(request.deadline, late.start_by);
    };
    const auto why = late.lost.value_or(why_late(batch, late.start_by, now));
    if (std::ranges::all_of(batch.requests, is_overdue))
      return finish(std::move(batch), write_failure{.cause = why});
    for (auto& request : batch.requests)
      if (is_overdue(request))
        conclude(request, std::unexpected(why));
    batch.requests.remove_if(is_overdue);
    submit(std::move(batch), late.start_by, late.lost);
  }

  [[nodiscard]] failure why_late(const write_backlog::batch& batch,
                                 instant start_by, instant now) const {
    if (now >= start_by)
      return no_connection_within(jobs_->statement_timeout()).error();
    // The last retry may begin just before the deadline. The lock is the cause.
    if (batch.mode != write_backlog::kind::shared
        && batch.requests.front().held_since)
      return overdue_error(batch.requests.front());
    return {errc::no_session, "nothing was written, because no connection was "
                              "free within the request's timeout"};
  }

  void finish(write_backlog::batch batch,
              const std::optional<write_failure>& error) {
    for (auto& request :
         backlog_->finish(std::move(batch), error, instant::clock::now()))
      if (error)
        conclude(request, std::unexpected(error->cause));
      else
        conclude(request, std::move(request.ids));
  }

  void conclude(write_request& request, expected<std::vector<row_id>> result) {
    budget_.release(request.bytes);
    answer(request, std::move(result));
  }

  /// A transaction that runs answers its own requests from now on.
  void fail_waiting() {
    running_.clear();
    if (backlog_)
      for (auto& request : backlog_->take_all())
        answer(request, std::unexpected(writer_closed()));
  }

  writer_actor::pointer self_;
  std::shared_ptr<writer_handle> handle_;
  std::shared_ptr<const job_writer> jobs_;
  write_budget budget_;
  std::optional<write_backlog> backlog_;
  std::vector<running_write> running_;
  bool is_reading_ = false; ///< a `mailbox_read` tick is under way
  std::uint64_t last_timer_ = mailbox_read;
  instant timer_due_ = instant::max();
};

} // namespace

submit_write submit_write::of(write_request request) {
  struct unanswered {
    explicit unanswered(write_request taken) : request{std::move(taken)} {}
    ~unanswered() {
      if (request.done)
        answer(request, std::unexpected(writer_closed()));
    }
    unanswered(const unanswered&) = delete;
    unanswered& operator=(const unanswered&) = delete;

    write_request request;
  };
  const auto owner = std::make_shared<unanswered>(std::move(request));
  return {.request = {owner, &owner->request}};
}

void spawn_writer(caf::actor_system& system,
                  const std::shared_ptr<writer_handle>& handle,
                  std::shared_ptr<const job_writer> jobs, write_budget budget) {
  handle->reset(
    spawn_state<writer_state>(system, handle, std::move(jobs), budget));
}

} // namespace inbox::actors
