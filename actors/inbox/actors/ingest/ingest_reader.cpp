#include "inbox/actors/ingest/ingest_reader.hpp"

#include "inbox/delivery/seen.hpp"
#include "inbox/transport/ingested_job.hpp"
#include "inbox/values/fault_point.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox::actors {

namespace {

/// Bounds how long a stopping service waits for a source or a connection.
constexpr duration longest_ingest_wait = 1s;

std::string describe_message(const outgoing& message) {
  return "message \"" + to_printable(message.message_id, 100) + "\" of topic \""
         + to_printable(message.name, 100) + "\"";
}

} // namespace

ingest_reader::ingest_reader(shared_source from, ingest_store store,
                             ingest_settings settings,
                             std::shared_ptr<const connection_pool> pool,
                             log_sink log)
  : source_{std::move(from)},
    store_{std::move(store)},
    settings_{std::move(settings)},
    pool_{std::move(pool)},
    log_{std::move(log)},
    metrics_{.name = settings_.name} {}

duration ingest_reader::step(const std::stop_token& stop) {
  has_succeeded_ = false;
  const auto done = advance(stop);
  if (!done || has_succeeded_ || !batch_.empty())
    logins_.record(done, instant::clock::now());
  report_notices();
  if (!done)
    return stop.stop_requested() ? duration{} : report_failure(done.error());
  if (has_succeeded_ && !stop.stop_requested())
    report_success();
  return {};
}

ingest_snapshot ingest_reader::snapshot() const {
  const std::lock_guard lock{mutex_};
  auto now = metrics_;
  now.logins_refused_for = logins_.refused_for(instant::clock::now());
  return now;
}

expected<void> ingest_reader::advance(const std::stop_token& stop) {
  try {
    if (batch_.empty())
      return receive(stop);
    // A message without an id would become a job now, and again when it
    // returns.
    if (failures_ > 0 && !owes_acknowledgement() && !source_->holds_batch()) {
      batch_.clear();
      return {};
    }
    return owes_acknowledgement() ? acknowledge() : store_next();
  } catch (...) {
    return std::unexpected(inbox::detail::exception_failure(
      errc::handler_failed, "the source threw: "));
  }
}

expected<void> ingest_reader::receive(const std::stop_token& stop) {
  return source_->receive(settings_.batch, longest_ingest_wait, stop)
    .transform([this](std::vector<outgoing> received) {
      batch_ = std::move(received);
      has_succeeded_ = batch_.empty() && source_->has_read();
      for (auto& message : batch_)
        if (const auto id = message.headers.find(settings_.id_header);
            id != message.headers.end() && !id->first.empty()
            && !id->second.empty())
          message.message_id = id->second;
      stored_ = 0;
      one_by_one_ = false;
    });
}

expected<void> ingest_reader::store_next() {
  const std::size_t left = batch_.size() - stored_;
  const auto next = std::span{batch_}.subspan(
    stored_, std::min<std::size_t>(left, one_by_one_ ? 1 : settings_.batch));
  const auto added = pool_->run(
    [&](connection& link) { return store_.store(link, next); },
    5 * longest_ingest_wait);
  if (!added && !is_about_content(added.error()))
    return std::unexpected(added.error());
  if (!added && next.size() == 1)
    return reject(added.error());
  if (!added) {
    one_by_one_ = true;
    return {};
  }
  stored_ += next.size();
  const std::lock_guard lock{mutex_};
  metrics_.stored += *added;
  metrics_.duplicates += next.size() - *added;
  return {};
}

expected<void> ingest_reader::reject(const failure& why) {
  const auto what = "the table refuses " + describe_message(batch_[stored_])
                    + ": " + why.message();
  if (!settings_.skip_rejected)
    return refuse(why.code(), what
                                + "; change the table, or set skip_rejected to "
                                  "drop such messages");
  log_({.level = log_level::error,
        .text = "a message was dropped",
        .fields = {{"ingest", settings_.name}, {"error", what}}});
  ++stored_;
  const std::lock_guard lock{mutex_};
  ++metrics_.rejected;
  return {};
}

/// After a failure the source returns the batch again, and it is recognised.
expected<void> ingest_reader::acknowledge() {
  fault_point("ingested");
  batch_.clear();
  return source_->acknowledge().transform([this] { has_succeeded_ = true; });
}

duration ingest_reader::report_failure(const failure& why) {
  // Another process stored the same message at the same time.
  const bool is_race = failures_ == 0 && inbox::detail::is_repeated(why);
  const auto wait = backoff{.first = 200ms, .cap = 5s, .jitter = 0}.delay(
    ++failures_, 0);
  if (is_race)
    return {};
  std::unique_lock lock{mutex_};
  ++metrics_.errors;
  const bool is_news = !std::exchange(metrics_.is_failing, true)
                       || last_failure_ != why.code();
  lock.unlock();
  last_failure_ = why.code();
  if (is_news)
    log_({.level = log_level::warning,
          .text = "cannot copy messages; they remain in the broker",
          .fields = {{"ingest", settings_.name},
                     {"broker", source_->description()},
                     {"error", why.to_string()}}});
  return wait;
}

void ingest_reader::report_notices() {
  for (auto& notice : source_->take_notices()) {
    notice.fields.emplace_back("ingest", settings_.name);
    log_(notice);
    const std::lock_guard lock{mutex_};
    metrics_.warnings += notice.level == log_level::warning ? 1 : 0;
  }
}

void ingest_reader::report_success() {
  failures_ = 0;
  std::unique_lock lock{mutex_};
  const bool was_failing = std::exchange(metrics_.is_failing, false);
  lock.unlock();
  if (was_failing)
    log_({.level = log_level::info,
          .text = "copying messages again",
          .fields = {{"ingest", settings_.name}}});
}

} // namespace inbox::actors
