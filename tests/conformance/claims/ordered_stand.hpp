// Fixtures for the tests of `ordered_by_key`.
#pragma once

#include <set>

#include "inbox/admin.hpp"
#include "inbox/test/conformance.hpp"

namespace inbox::test::ordering {

using id_list = std::vector<std::int64_t>;

/// Records which jobs ran when. A job's payload is its key. Any thread.
class key_history {
public:
  void begin(const std::string& key, std::int64_t id) {
    const std::scoped_lock lock{mutex_};
    overlaps_ += running_.insert(key).second ? 0 : 1;
    reorderings_ += id < last_[key] ? 1 : 0;
    last_[key] = id;
  }

  void end(const std::string& key) {
    const std::scoped_lock lock{mutex_};
    running_.erase(key);
  }

  /// Every fifth job fails once, and every seventh is postponed once.
  outcome run(const std::string& key, std::int64_t id) {
    begin(key, id);
    std::this_thread::yield();
    end(key);
    const std::scoped_lock lock{mutex_};
    if (!tried_.insert(id).second)
      return ack();
    if (id % 5 == 0)
      return retry();
    return id % 7 == 0 ? retry_after(5ms) : ack();
  }

  void check() const {
    const std::scoped_lock lock{mutex_};
    CAF_CHECK_EQUAL(overlaps_, 0);
    CAF_CHECK_EQUAL(reorderings_, 0);
  }

private:
  mutable std::mutex mutex_;
  std::set<std::string> running_;
  std::set<std::int64_t> tried_;
  std::map<std::string, std::int64_t> last_;
  int overlaps_ = 0;
  int reorderings_ = 0;
};

inline std::vector<std::string> missing_key_indexes(const stand& place,
                                                    const subscription& queue) {
  std::vector<std::string> fixes;
  for (const auto& found : unbox(admin{place.make_pool()}.doctor(queue)))
    if (found.check == "key index" && found.how != finding::level::fine)
      fixes.push_back(found.fix);
  return fixes;
}

/// A table with keys, and with the indexes that the doctor asks for.
struct ordered_stand : stand {
  explicit ordered_stand(cell where, bool keeps_finished = false)
    : stand{where, {.processed_at = keeps_finished, .partition_key = true}} {
    lock_key = "{customer}";
    for (const auto& fix : missing_key_indexes(*this, ordered()))
      db().run(fix);
  }

  [[nodiscard]] subscription ordered(subscription_settings settings = {
                                       .workers = 3,
                                       .poll_interval = 1h}) const {
    settings.ordered_by_key = true;
    return queue(std::move(settings));
  }

  std::int64_t add_to(const std::string& key,
                      std::optional<std::int64_t> id = {}) {
    return add({.payload = key, .id = id, .partition_key = key});
  }

  void add_in_turn(int jobs, int keys) {
    db().run("BEGIN");
    for (int i = 0; i < jobs; ++i)
      add_to(std::to_string(i * i % 97 % keys));
    db().run("COMMIT");
  }
};

/// A connection beside the services, through which a test claims.
class claimer_by_hand {
public:
  claimer_by_hand(const stand& place, const subscription& queue)
    : database_{unbox(place.make_pool().to)},
      link_{database_->connect()},
      statements_{unbox(database_->speaks().build(queue))} {
    unbox(link_->open());
  }

  id_list claim(std::shared_ptr<const claim_start> start = {}) {
    trip request;
    request.statements = statements_;
    request.claim = claim_order{
      .number = ++claims_, .limit = 10, .start = std::move(start)};
    const auto claimed = unbox(
      link_->run(request, host_now())
        .claim.value_or(refuse(errc::internal, "no claim")));
    id_list ids;
    for (std::size_t i = 0; i < claimed.rows->size(); ++i)
      ids.push_back(claimed.rows->at(i, 0).as_integer().value_or(0));
    std::ranges::sort(ids);
    return ids;
  }

  connection& link() { return *link_; }
  [[nodiscard]] const statement_set& statements() const { return *statements_; }

private:
  shared_database database_;
  std::unique_ptr<connection> link_;
  shared_statements statements_;
  std::uint64_t claims_ = 0;
};

/// The queue with another description.
template <class Change>
subscription redescribed(subscription queue, Change change) {
  const auto& jobs = queue.description;
  table_spec spec;
  spec.schema = jobs.name().schema();
  spec.name = jobs.name().name();
  spec.columns.assign(jobs.columns().begin(), jobs.columns().end());
  change(spec);
  queue.description = unbox(table::make(std::move(spec)));
  return queue;
}

} // namespace inbox::test::ordering
