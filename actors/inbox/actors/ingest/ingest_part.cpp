#include "inbox/actors/ingest/ingest_part.hpp"

#include "inbox/store/prune_pace.hpp"
#include "inbox/store/schema/migrations.hpp"
#include "inbox/values/waits/pass_time.hpp"

namespace inbox::actors {

namespace {

expected<void> check_ingest_settings(const ingest_settings& settings) {
  const auto invalid = [&settings](const std::string& why) {
    return refuse(errc::invalid_setting,
                  "ingest \"" + settings.name + "\": " + why);
  };
  if (settings.batch < 1 || settings.batch > max_ingest_batch)
    return invalid("batch must be 1 to " + std::to_string(max_ingest_batch));
  if (settings.keep_ids < 1s)
    return invalid("keep_ids must be at least one second");
  return {};
}

/// Whether two queues remember their message ids together.
bool share_ids(const subscription& a, const subscription& b) {
  return a.description.name() == b.description.name()
         && (!a.description.has(column_role::group) || a.group() == b.group());
}

/// A batch that is stored is still acknowledged, which saves its redelivery.
void copy_until_stopped(ingest_reader& reader, const std::stop_token& stop) {
  while (!stop.stop_requested())
    if (const auto wait = reader.step(stop); wait > duration::zero())
      pass_time(wait, stop);
  if (reader.owes_acknowledgement())
    reader.step(stop);
}

} // namespace

void ingest_part::add(expected<shared_source> from,
                      expected<subscription> queue, ingest_settings settings) {
  if (from && !*from)
    from = refuse(errc::invalid_setting, "ingest was given a null source");
  if (queue && settings.name.empty())
    settings.name = queue->name;
  declared_.push_back({.from = std::move(from),
                       .queue = std::move(queue),
                       .settings = std::move(settings)});
}

expected<void> ingest_part::check() {
  std::set<std::string_view> names;
  for (const auto& [from, queue, settings] : declared_) {
    if (!from || !queue)
      return std::unexpected(from ? queue.error() : from.error());
    if (!names.insert(settings.name).second)
      return refuse(errc::invalid_setting,
                    "two ingests are called \"" + settings.name
                      + "\"; give each its own ingest_settings::name");
    if (auto valid = check_ingest_settings(settings); !valid)
      return valid;
  }
  return {};
}

expected<void> ingest_part::start() {
  for (const auto& ingest : declared_)
    if (auto started = start_one(ingest); !started)
      return started;
  // Without this, reading would go on until `stop` is called.
  context_.end->when_draining(
    [stop = stop_]() mutable { stop.request_stop(); });
  return {};
}

expected<void> ingest_part::start_one(const declared& ingest) {
  const ingest_store store{*ingest.queue, queues_.writer()};
  const auto prepare = [&](connection& link) {
    return check_standard_version(link, **queues_.declared().source().to,
                                  store.queue().description)
      .and_then([&] { return store.prepare(link); });
  };
  auto prepared = context_.when_reachable(
    [&] { return queues_.pool().run(prepare); });
  if (!prepared)
    return prepared;
  auto reader = std::make_shared<ingest_reader>(
    *ingest.from, store, ingest.settings, queues_.pool_of(*ingest.queue),
    context_.settings.log);
  const std::lock_guard lock{mutex_};
  auto& added = running_.emplace_back();
  added.reader = reader;
  added.pruning = prune_ids(reader, longest_keep(*ingest.queue));
  const auto ended = std::make_shared<std::promise<void>>();
  added.ended = ended->get_future();
  return added.thread.post([reader, ended, stop = stop_.get_token()] {
    copy_until_stopped(*reader, stop);
    ended->set_value();
  });
}

duration ingest_part::longest_keep(const subscription& queue) const {
  duration longest{};
  for (const auto& ingest : declared_)
    if (share_ids(*ingest.queue, queue))
      longest = std::max(longest, ingest.settings.keep_ids);
  return longest;
}

std::unique_ptr<periodic_job>
ingest_part::prune_ids(std::shared_ptr<const ingest_reader> reader,
                       duration keep) const {
  const auto pool = queues_.pool_of(reader->store().queue());
  auto job = [reader = std::move(reader), keep, pace = store::prune_pace{},
              clock = context_.settings.clock](connection* link,
                                               const failure*) mutable {
    const auto interval = std::min<duration>(keep, 1min);
    if (!link)
      return interval;
    pace.begin_batch(*link);
    // An error leaves the ids to the next run, and the reader reports it.
    return pace.end_batch(reader->store().ids().prune(*link, clock() - keep),
                          interval);
  };
  return std::make_unique<periodic_job>(
    context_.system,
    periodic_job::settings{.name = "ingest pruning",
                           .pool = [pool = pool] { return pool; },
                           .job = std::move(job),
                           .first_delay = {},
                           .on_death = context_.on_death});
}

void ingest_part::stop() {
  stop_.request_stop();
  for (auto& ingest : running_) {
    ingest.pruning.reset();
    // `close` alone would not wait for a task that has run for that long.
    const auto ended = ingest.ended.wait_for(context_.settings.drain_grace
                                             + 5s);
    ingest.thread.close(1s);
    if (ended != std::future_status::ready)
      context_.settings.log(
        {.level = log_level::warning,
         .text = "a source did not stop in time; the broker delivers its "
                 "unacknowledged messages again",
         .fields = {{"ingest", ingest.reader->settings().name}}});
  }
}

void ingest_part::add_to(service_snapshot& snapshot) const {
  const std::lock_guard lock{mutex_};
  for (const auto& ingest : running_)
    snapshot.ingests.push_back(ingest.reader->snapshot());
  // A service that also serves queues stays ready while a broker is away.
  if (!running_.empty() && snapshot.queues.empty())
    snapshot.is_ready = (snapshot.relays.empty() || snapshot.is_ready)
                        && !stop_.stop_requested() && snapshot.sessions_open > 0
                        && std::ranges::none_of(snapshot.ingests,
                                                &ingest_snapshot::is_failing);
}

} // namespace inbox::actors
