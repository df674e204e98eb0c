#include "inbox/actors/workers/call_path.hpp"

#include <algorithm>

#include "inbox/commit/job_channel.hpp"
#include "inbox/commit/publish_layers.hpp"
#include "inbox/decisions/job_history.hpp"
#include "inbox/values/trace.hpp"

namespace inbox::actors {

namespace {

// These pass the messages among an outcome's follow-ups through the service's
// publish layers. Layers are user code, so this happens before the outcome
// reaches an actor of the engine.

/// Runs the layers on the handler's thread, and within its trace.
handler with_publish_layers(handler inner) {
  return [inner = std::move(inner)](const delivery& job, context& about) {
    auto answer = inner(job, about);
    pass_publish_layers(answer, job.of());
    return answer;
  };
}

/// Runs the layers on the batch handler's thread.
batch_handler with_publish_layers(batch_handler inner) {
  inner.call = [call = inner](auto jobs, const auto& signal) {
    auto answers = call(jobs, signal);
    for (auto& answer : answers)
      pass_publish_layers(answer, jobs.front()->of());
    return answers;
  };
  return inner;
}

} // namespace

bool call_path::needs_function() const noexcept {
  return parts_.limits || parts_.trace || !parts_.layers.empty()
         || !parts_.wrappers.empty();
}

/// Gives the handler access to the service while `call` runs.
template <class Call>
auto call_path::with_service(const lent_client* transaction,
                             const Call& call) const {
  handler_scope scope{parts_.database.get(), transaction, parts_.clients,
                      parts_.publishes ? &*parts_.publishes : nullptr};
  auto answer = call();
  parts_.after->keep(scope.take_left());
  return answer;
}

/// Limits come first, so that a job over a limit counts as no run and has no
/// span.
handler_call call_path::around(handler_call inner) const {
  for (const auto& wrapper : parts_.wrappers)
    inner = wrapper(std::move(inner));
  std::vector<handler_layer> limiting;
  if (parts_.limits)
    limiting.emplace_back([limits = parts_.limits](const delivery& job,
                                                   context& about,
                                                   const handler& next) {
      return limits->pass(job, about, next);
    });
  if (const auto* one = std::get_if<handler>(&inner))
    return wrap(limiting, around_one(*one));
  return wrap(limiting,
              without_expired(around_batch(std::get<batch_handler>(inner))));
}

handler call_path::around_one(const handler& inner) const {
  return [self = shared_from_this(),
          call = traced(with_publish_layers(wrap(parts_.layers, inner)),
                        parts_.trace)](const delivery& job, context& about) {
    if (self->has_expired(job))
      return handled{too_late_to_start()};
    const auto started = self->on_start(job);
    auto answer = self->with_service(about.client(),
                                     [&] { return call(job, about); });
    self->on_end(started);
    return answer;
  };
}

/// Only a batch with an expired job pays for a layer.
batch_handler call_path::without_expired(batch_handler inner) const {
  const auto is_late = [self = shared_from_this()](const auto& job) {
    return self->has_expired(*job);
  };
  const handler_layer filter = [is_late](const delivery& job, context& about,
                                         const handler& next) {
    return is_late(&job) ? handled{too_late_to_start()} : next(job, about);
  };
  auto filtered = wrap({filter}, inner);
  return {.call = [is_late, filtered = std::move(filtered),
                   all = std::move(inner)](auto jobs, const auto& signal) {
    return (std::ranges::any_of(jobs, is_late) ? filtered : all)(jobs, signal);
  }};
}

batch_handler call_path::around_batch(const batch_handler& inner) const {
  return {
    .call = [self = shared_from_this(),
             call = traced(with_publish_layers(wrap(parts_.layers, inner)),
                           parts_.trace)](auto jobs, const auto& signal) {
      for (const auto now = self->parts_.clock(); const auto& job : jobs)
        self->record_wait(*job, now);
      const auto started = std::chrono::steady_clock::now();
      auto answers = self->with_service(nullptr,
                                        [&] { return call(jobs, signal); });
      self->on_end(started);
      return answers;
    }};
}

/// These handlers have no thread, so the layers run on that of `after`.
std::shared_ptr<call_ends> call_path::before(std::shared_ptr<call_ends> ends,
                                             const subscription& queue) const {
  const auto routes = job_channel::routes_of(queue);
  if (!routes || routes->layers.empty())
    return ends;
  return std::make_shared<call_ends>(
    call_ends::forwarder{[ends = std::move(ends), layers = routes->layers,
                          thread = parts_.after](std::vector<call_end>& ended) {
      std::vector<call_end> plain;
      for (auto& end : ended)
        if (carries_follow_ups(end.answer))
          thread->run([ends, layers, end = std::move(end)]() mutable {
            pass_publish_layers(end.answer, layers);
            ends->put(std::move(end));
          });
        else
          plain.push_back(std::move(end));
      ends->put(plain, 0);
    }});
}

bool call_path::has_expired(const delivery& job) const {
  const auto expiry = expiry_of(job).value_or(std::nullopt);
  return (expiry && *expiry < parts_.clock()) || is_outdated(job);
}

/// A job with a unique key may have been replaced while it waited here, which
/// its next claim shows. It goes back only once, in case every claim is slow,
/// and not where that would cost its key's order or a permit of a rate limit.
bool call_path::is_outdated(const delivery& job) const {
  constexpr duration longest_wait = 1s;
  constexpr std::size_t remembered = 4096;
  const auto& queue = job.of();
  if (role_cell(job, column_role::unique_key).is_null()
      || !role_cell(job, column_role::run_id).is_null() || queue.keeps_session()
      || queue.settings.workers_by_key || queue.settings.most_a_minute
      || parts_.clock() - job.claimed_at() <= longest_wait)
    return false;
  const std::lock_guard lock{mutex_};
  if (outdated_.size() > remembered + queue.settings.prefetch)
    outdated_.clear();
  const auto first = outdated_.emplace(value::copy_of(job.id()), job.number());
  return first.first->second == job.number();
}

instant call_path::on_start(const delivery& job) const {
  record_wait(job, parts_.clock());
  return std::chrono::steady_clock::now();
}

void call_path::in_scope(const delivery& job,
                         const std::function<void()>& part) const {
  const trace_scope trace{[&job] { return inbox::detail::trace_of(job); }};
  with_service(nullptr, [&part] { return part(), true; });
}

void call_path::on_end(instant started) const {
  parts_.counters->runs.add(std::chrono::duration_cast<duration>(
    std::chrono::steady_clock::now() - started));
}

/// A job waits from its due time, or else from its creation. A time such as
/// -infinity only puts a job first, and does not say how long it has waited.
void call_path::record_wait(const delivery& job, time_point now) const {
  for (const auto role : {column_role::retry_after, column_role::created_at})
    if (const auto due = role_cell(job, role).as_time(); due > time_point{})
      return parts_.counters->waits.add(std::max(now - *due, duration::zero()));
}

} // namespace inbox::actors
