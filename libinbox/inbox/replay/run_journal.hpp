#pragma once

#include "inbox/replay/job_run.hpp"
#include "inbox/store/workflows/children.hpp"

namespace inbox {

/// The stored records of one workflow, as one attempt reads and extends them.
class run_journal {
public:
  /// The arguments outlive this.
  run_journal(const workflow_environment& environment, const context& job);

  /// Empty until the job is known to have one.
  const std::string& run_id() const noexcept { return run_id_; }
  /// The run id that this attempt has given its job; empty if it gave none.
  std::string_view started_run() const noexcept;
  /// Stores a run id now. Otherwise the first checkpoint does, which is
  /// cheaper.
  expected<void> start_run();

  /// Runs a query of the store on a borrowed connection.
  template <class Query>
  auto read(Query query) const {
    return environment_.query(job_.job().of(), std::move(query));
  }

  expected<std::vector<step_record>> load() const;
  expected<std::vector<store::stored_child>>
  load_children(const std::string& step) const;

  expected<std::string> load_payload() const;

  /// The attempt begins with these records, and maybe with their messages.
  void begin_with(loaded_run& loaded);

  /// Takes the oldest message of a topic, which the next write removes.
  /// @param takes_requests skips the requests that have a reply.
  expected<std::optional<store::stored_message>>
  take_message(const std::string& topic, bool takes_requests);
  /// @pre `take_message` has been called for the topic.
  const topic_reader& reader(const std::string& topic) const {
    return topics_.at(topic);
  }

  /// What the next restart or write takes along, unless the attempt fails
  /// first.
  mail_output& output() noexcept { return output_; }
  void reply(const std::string& request_key, expected<std::string> json);
  /// Whether the output is too large to wait for that of further messages.
  bool is_output_full() const noexcept {
    return output_bytes_ > max_output_bytes;
  }

  /// The next write, which collects what need not commit at once.
  step_write& pending();
  bool has_pending() const noexcept {
    return pending_ || !output_.replies.empty();
  }
  std::shared_ptr<step_write> take_pending();
  void on_committed(const step_write& write);

  /// Replaces what is pending for the round that has ended.
  void restart(step_write::restarted next, std::int64_t round);
  /// The round that the attempt has reached.
  std::int64_t round() const noexcept { return round_; }
  /// The attempt begins in that round.
  void on_loaded(std::int64_t round) noexcept {
    stored_round_ = round_ = round;
  }

  /// Adds the record to the connection's open transaction, if the job
  /// still holds its lease.
  /// @param awaits_cancel the workflow would clean up, and has not begun to.
  /// @pre `start_run` succeeded.
  expected<void> write_in(connection& database, step_record record,
                          bool awaits_cancel);

private:
  static constexpr std::size_t max_output_bytes = std::size_t{256} << 10;

  expected<void> read_page(const std::string& topic, bool takes_requests);

  const workflow_environment& environment_;
  const context& job_;
  std::string run_id_;
  bool had_run_id_ = false;
  std::shared_ptr<step_write> pending_;
  std::map<std::string, topic_reader> topics_;
  mail_output output_;
  std::size_t output_bytes_ = 0; ///< since the last write
  std::int64_t last_ordinal_
    = 0; ///< of the mailbox, before any message was read
  std::int64_t taken_ = 0;
  /// The `receive` whose record is the only one of the stored round.
  std::optional<std::string> only_wait_;
  std::int64_t round_ = 0;
  std::int64_t stored_round_ = 0;
};

} // namespace inbox
