#include "inbox/actors/sessions/trouble_watch.hpp"

#include "inbox/store/lock_waits.hpp"

namespace inbox::actors {

namespace {

/// When to repeat probes that have run since `begun`, so that they use a tenth
/// of a connection's time at most.
instant after_probes(instant begun, duration shortest) {
  const auto now = instant::clock::now();
  return now + std::max<instant::duration>(9 * (now - begun), shortest);
}

std::string describe_trouble(const store::troubled_job& job) {
  if (job.is_locked)
    return "another transaction holds a lock that this job needs; the job "
           "waits for it, and other jobs go on";
  return "the database rejects a write to this job; the job waits until its "
         "row or the rule is corrected, and other jobs go on";
}

} // namespace

trouble_watch::trouble_watch(shared_statements queue, const database& source,
                             log_sink log)
  : queue_{std::move(queue)},
    source_{source},
    log_{std::move(log)},
    jobs_{queue_->of().lease()} {
  if (queue_->of().keeps_session()) // Its jobs need no extensions.
    next_read_ = instant::max();
}

void trouble_watch::refresh(connection& database, time_point now) {
  const auto begun = instant::clock::now();
  std::unique_lock lock{mutex_};
  const bool reads = begun >= next_read_;
  const bool tests = begun >= next_test_;
  if (tests)
    next_test_ = instant::max();
  lock.unlock();
  if (reads)
    read_other_reports(database);
  if (tests)
    test_unclaimable(database, now);
  if (tests || queue_->of().keeps_session())
    report(database);
}

bool trouble_watch::has_process_table(connection& database) {
  std::unique_lock lock{mutex_};
  if (has_table_ || instant::clock::now() < next_table_check_)
    return has_table_;
  lock.unlock();
  const auto exists = tables(database).exists("inbox_processes");
  lock.lock();
  if (exists)
    next_table_check_ = instant::clock::now() + 1min;
  return has_table_ = exists.value_or(false);
}

/// Claims on other connections read too until this has a result. One that went
/// ahead with an old list could take a job that is held elsewhere.
void trouble_watch::read_other_reports(connection& database) {
  const auto begun = instant::clock::now();
  const store::lock_wait_limit limit{database, store::brief_lock_wait};
  const auto reported = has_process_table(database)
                          ? store::read_reports(tables(database), report_id_)
                          : std::vector<store::troubled_job>{};
  if (!reported && !reported.error().is_refusal())
    return; // The old list stays, and the next claim reads again.
  std::vector<std::string> keys;
  for (const auto& job : reported.value_or(std::vector<store::troubled_job>{}))
    if (!job.skip_key.empty())
      keys.push_back(job.skip_key);
  const std::lock_guard lock{mutex_};
  if (!reported) {
    has_table_ = false;
    next_table_check_ = begun + 1min;
  }
  // A job that is no longer held may be due, so a list is read again sooner.
  const auto interval = queue_->of().lease() / 5;
  next_read_ = begun
               + (keys.empty() ? interval : std::min<duration>(interval, 1s));
  jobs_.set_held_elsewhere(std::move(keys));
}

void trouble_watch::test_unclaimable(connection& database, time_point now) {
  const auto begun = instant::clock::now();
  std::unique_lock lock{mutex_};
  const auto listed = jobs_.unclaimable();
  lock.unlock();
  const auto found = store::find_unclaimable(tables(database), listed, now);
  lock.lock();
  if (found)
    jobs_.keep_unclaimable(*found);
  if (!found || !found->empty())
    next_test_ = after_probes(begun, 1s);
}

bool trouble_watch::find_unclaimable(connection& database, time_point now) {
  const auto begun = instant::clock::now();
  std::unique_lock lock{mutex_};
  if (begun < next_search_ || source_.speaks().skip_condition().empty())
    return false;
  const auto depth = search_depth_ + jobs_.unclaimable().size();
  lock.unlock();
  const auto queue = tables(database);
  // The first probe has no jobs, and fails at once if the table is locked.
  const auto found = store::find_unclaimable(queue, {}, now)
                       .and_then([&](auto) {
                         return store::first_due_jobs(queue, now, depth);
                       })
                       .and_then([&](const std::vector<value>& ids) {
                         return store::find_unclaimable(queue, ids, now);
                       });
  lock.lock();
  if (!found || !jobs_.add_unclaimable(*found, begun)) {
    search_depth_ = std::min(search_depth_ * (found ? 2 : 1),
                             last_search_depth);
    next_search_ = after_probes(begun, 0s);
    return false;
  }
  search_depth_ = first_search_depth;
  next_test_ = after_probes(begun, 1s);
  lock.unlock();
  log_new_jobs();
  report(database);
  return true;
}

std::optional<trip> trouble_watch::with_skips(const shared_statements& current,
                                              const trip& request) {
  if (!request.claim)
    return std::nullopt;
  const std::lock_guard lock{mutex_};
  auto skipped = jobs_.skip_list();
  if (!skipped)
    return std::nullopt;
  if (std::exchange(usual_, current) != current) {
    auto queue = current->of();
    queue.description = queue.description.with_skip_condition(
      source_.speaks().skip_condition());
    skipping_ = source_.speaks().build(queue).value_or(nullptr);
  }
  if (!skipping_)
    return std::nullopt;
  auto changed = request;
  changed.statements = skipping_;
  changed.claim->skipped = std::move(skipped);
  return changed;
}

std::optional<trip_result> trouble_watch::reject_outdated(connection& database,
                                                          const trip& request) {
  if (request.locks != lock_rule::skip)
    return std::nullopt;
  const store::lock_wait_limit limit{database, request};
  std::optional<trip_result> result;
  for (std::size_t at = 0; at < request.settlements.size(); ++at) {
    const auto& id = request.settlements[at].id;
    std::unique_lock lock{mutex_};
    const auto before = jobs_.content(id);
    lock.unlock();
    if (!before)
      continue;
    const auto content = store::hash_content(tables(database), id);
    if (!content && !content.error().is_refusal())
      return all_failed(request, content.error());
    if (content.value_or(0) == 0 || *content == *before)
      continue;
    if (!result)
      result = all_failed(request, {errc::conflict, "another job has changed"});
    result->settlements[at].why = failure{
      errc::interrupted, "the job was changed after its outcome was rejected"};
  }
  return result;
}

std::vector<value> trouble_watch::find_unchanged(connection& database,
                                                 const trip& request) {
  std::vector<value> ids;
  if (request.extensions.empty() || !queue_->description().is_row_mode())
    return ids;
  const store::lock_wait_limit limit{database, request};
  for (const auto& job : request.extensions) {
    std::unique_lock lock{mutex_};
    const auto before = jobs_.content(job.id);
    lock.unlock();
    if (before && store::hash_content(tables(database), job.id) == *before)
      ids.push_back(job.id);
  }
  return ids;
}

void trouble_watch::remember_content(connection& database,
                                     std::span<const value> ids) {
  for (const auto& id : ids)
    if (const auto content = store::hash_content(tables(database), id)) {
      const std::lock_guard lock{mutex_};
      jobs_.set_content(id, *content);
    }
}

void trouble_watch::on_trip(connection& database, const trip& request,
                            const trip_result& result) {
  std::unique_lock lock{mutex_};
  const auto rejected = jobs_.on_trip(request, result, instant::clock::now());
  lock.unlock();
  log_new_jobs();
  if (queue_->of().keeps_session() || database.is_lost())
    return;
  remember_content(database, rejected);
  report(database);
}

void trouble_watch::log_new_jobs() {
  constexpr std::size_t most_warnings = 100;
  std::unique_lock lock{mutex_};
  const auto jobs = jobs_.take_new(instant::clock::now());
  lock.unlock();
  for (std::size_t at = 0; log_ && at < jobs.size(); ++at) {
    log_entry entry{.level = at < most_warnings ? log_level::warning
                                                : log_level::debug,
                    .text = describe_trouble(jobs[at]),
                    .fields = {{"queue", queue_->of().name},
                               {"id", jobs[at].id},
                               {"write", jobs[at].write}}};
    if (!jobs[at].is_locked)
      entry.fields.emplace_back("error", jobs[at].error);
    log_(entry);
  }
}

/// One connection reports at a time, so that the latest list is stored last.
void trouble_watch::report(connection& database) {
  std::unique_lock lock{mutex_};
  if (std::exchange(is_reporting_, true))
    return;
  for (int reports = 0; reports < 3; ++reports) {
    const auto jobs = jobs_.take_report(instant::clock::now());
    if (!jobs)
      break;
    lock.unlock();
    const store::lock_wait_limit limit{database, store::brief_lock_wait};
    const auto stored = has_process_table(database) ? store::write_report(
                          tables(database), report_id_, *jobs,
                          host_now() + queue_->of().lease())
                                                    : expected<void>{};
    lock.lock();
    if (!stored && !stored.error().is_refusal()) {
      jobs_.repeat_report();
      break;
    }
  }
  is_reporting_ = false;
}

} // namespace inbox::actors
