#pragma once

// Writes by another connection, which have nothing to do with a given job.

#include "writer.hpp"

namespace inbox::test {

/// What a transaction may block.
enum class lock_reach {
  own_job,
  next_keys, ///< also the keys beside its own in an index
  any_job,
};

/// No service may run, so that only the tested transaction holds locks.
class other_writers {
public:
  explicit other_writers(write_shop& shop) : client_{shop.client()} {
    // On Postgres, the limit also applies to waits for autovacuum.
    client_->run(is_postgres(shop.where) ? "SET lock_timeout = '30s'"
                                         : "SET innodb_lock_wait_timeout = 0");
    shop.add();
    plain_job_ = id_text(shop.add());
  }

  /// Gives the key's job a known run id, unless it has one or needs none.
  void prepare(const std::string& key) {
    client_->run("UPDATE inbox_jobs SET run_id = COALESCE(run_id, unique_key) "
                 "WHERE payload <> 'old' AND unique_key = '"
                 + key + "'");
    run_id_ = client_
                ->ask("SELECT max(run_id) FROM inbox_jobs WHERE unique_key = '"
                      + key + "'")
                .at(0)
                .at(0)
                .value_or(key);
  }

  /// The statements beyond `allowed` that fail, each with its error.
  std::string blocked(const std::string& key, lock_reach allowed) {
    std::string failed;
    if (allowed == lock_reach::any_job)
      return failed;
    failed += attempt("INSERT INTO inbox_jobs (queue) VALUES ('another')");
    failed += attempt("UPDATE inbox_jobs SET status = 'done', finished_at = "
                      "created_at WHERE id = "
                      + plain_job_);
    failed += attempt("INSERT INTO inbox_outbox (name) VALUES ('events')");
    if (allowed == lock_reach::next_keys)
      return failed;
    for (const auto& next : beside(key)) {
      failed += attempt(
        "INSERT INTO inbox_jobs (queue, unique_key) VALUES ('jobs', " + next
        + ")");
      failed += attempt("INSERT INTO seen_messages (message_id) VALUES (" + next
                        + ")");
    }
    for (const auto& next : beside(run_id_)) {
      failed += attempt(
        "INSERT INTO inbox_messages (run_id, topic, ordinal) VALUES (" + next
        + ", 'go', 1)");
      failed += attempt("INSERT INTO inbox_steps (run_id, kind, name, state, "
                        "position, started_at) VALUES ("
                        + next + ", 'signal', 'go', 'done', 0, 0)");
    }
    return failed;
  }

  /// Rolls the statement back. @returns it with its error, if it fails.
  std::string attempt(const std::string& statement) {
    std::string failed;
    client_->run("BEGIN");
    try {
      client_->run(statement);
    } catch (const std::exception& error) {
      failed = statement + ": " + error.what() + "\n";
    }
    client_->run("ROLLBACK");
    return failed;
  }

private:
  /// Literals that sort just before and just after the text.
  static std::array<std::string, 2> beside(const std::string& text) {
    return {"'" + text.substr(0, text.size() - 1) + "'", "'" + text + "x'"};
  }

  std::unique_ptr<raw_database> client_;
  std::string plain_job_;
  std::string run_id_;
};

} // namespace inbox::test
