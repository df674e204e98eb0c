// A fixture for tests of the standard table.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "inbox/job_queue.hpp"
#include "inbox/test/conformance.hpp"

namespace inbox::test {

/// SQLite is first, because a missing server ends a test.
inline constexpr std::array lease_cells{
  cell::sqlite_lease, cell::postgres_lease, cell::mariadb_lease};

/// The queue "q" of a standard table.
struct standard_stand : stand {
  explicit standard_stand(cell where) : stand{where} {
    CAF_MESSAGE(to_string(where));
    unbox(api.migrate(name("inbox_jobs")));
  }

  /// Also creates the indexes that the settings need.
  subscription standard(subscription_settings settings = {}) {
    settings.poll_interval = 50ms;
    auto queue = unbox(jobs.to_subscription(std::move(settings)));
    unbox(api.create_tables(queue));
    return queue;
  }

  row_id enqueue(const std::string& payload, const job_options& options = {}) {
    return unbox(jobs.enqueue(api, payload, options));
  }

  /// Adds jobs whose payload is their key. An empty key is none.
  void add_backlog(const std::string& key, std::size_t size,
                   job_options options = {}) {
    if (!key.empty())
      options.partition_key = key;
    unbox(jobs.enqueue_many(api, std::vector(size, key), options));
  }

  std::int64_t jobs_where(const std::string& condition) {
    return db().count("SELECT count(*) FROM inbox_jobs WHERE " + condition);
  }

  void await_end() {
    INBOX_UNTIL(*this, jobs_where("finished_at IS NULL") == 0);
  }

  /// The payloads that have run, in order.
  [[nodiscard]] std::vector<std::string> ran() const {
    std::vector<std::string> payloads;
    for (const auto& one : seen.all())
      payloads.push_back(one.payload);
    return payloads;
  }

  [[nodiscard]] std::ptrdiff_t place_of(const std::string& payload) const {
    const auto all = ran();
    return std::ranges::find(all, payload) - all.begin();
  }

  admin api{make_pool()};
  job_queue<std::string> jobs{"q", name("inbox_jobs")};
};

} // namespace inbox::test
