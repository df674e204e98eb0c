#include "inbox/actors/queue/payload_loader.hpp"

#include <algorithm>

#include "inbox/actors/sessions/connection_pool.hpp"
#include "inbox/actors/workers/byte_budget.hpp"
#include "inbox/decisions/job_history.hpp"
#include "inbox/decisions/postponed.hpp"
#include "inbox/statements/value_size.hpp"
#include "inbox/store/claims/payloads.hpp"
#include "inbox/values/waits/pass_time.hpp"

namespace inbox::actors {

namespace {

/// One call gets no more than this, or else one large payload.
constexpr std::size_t payload_bytes_per_worker = std::size_t{4} << 20;

class payload_loader {
public:
  using job_list = std::span<const shared_delivery>;
  using call_type = std::function<std::vector<handled>(job_list)>;

  payload_loader(const queue_settings& settings, std::size_t max_bytes)
    : database_{settings.database},
      pool_{settings.connections},
      is_draining_{settings.is_draining},
      log_{settings.log},
      budget_{max_bytes} {}

  /// The jobs that it does not get to return to their queue, at no attempt.
  std::vector<handled> run(job_list jobs, const std::stop_token& stop,
                           const call_type& call) {
    if (std::ranges::none_of(jobs, lacks_payload))
      return call(jobs);
    std::vector<handled> answers(
      jobs.size(), refuse(errc::not_started, "the payload was not read"));
    if (const auto done = run_parts(jobs, answers, stop, call);
        !done && !stop.stop_requested()) {
      log_(
        {.level = log_level::warning,
         .text = "cannot read large payloads; their jobs return to the queue",
         .fields = {{"queue", jobs.front()->of().name},
                    {"error", done.error().to_string()}}});
      pass_time(1s, stop); // They are claimed again at once.
    }
    return answers;
  }

private:
  struct part {
    std::size_t count = 0;
    std::size_t bytes = 0;
  };

  static bool lacks_payload(const shared_delivery& job) {
    return role_cell(*job, column_role::payload).is_null();
  }

  static part first_part(job_list jobs, const store::rows_by_id& sizes) {
    part first;
    for (const auto& job : jobs) {
      const auto found = sizes.find(id_text(job->id()));
      const auto bytes = static_cast<std::size_t>(
        found == sizes.end() ? 0
                             : found->second.at(1).as_integer().value_or(0));
      if (first.count > 0 && first.bytes + bytes > payload_bytes_per_worker)
        break;
      ++first.count;
      first.bytes += bytes;
    }
    return first;
  }

  /// Null if the job was deleted. SQLite may have given its id to another
  /// record since, which has another message id in its headers.
  static shared_delivery completed(const shared_delivery& job,
                                   const store::rows_by_id& payloads) {
    if (!lacks_payload(job))
      return job;
    const auto found = payloads.find(id_text(job->id()));
    if (found == payloads.end())
      return nullptr;
    const auto headers = found->second.at(2).as_octets();
    if (headers && headers != role_cell(*job, column_role::headers).as_octets())
      return nullptr;
    const auto payload = found->second.at(1).as_octets();
    return payload ? std::make_shared<delivery>(job->with_payload(*payload))
                   : job;
  }

  /// The handler takes no more jobs for now, as a relay in an outage.
  static bool is_returned(const handled& answer) {
    return !answer && answer.error().code() == errc::not_started
           && wait_of(answer.error()) == duration::zero();
  }

  expected<void> run_parts(job_list jobs, std::span<handled> answers,
                           const std::stop_token& stop, const call_type& call) {
    const auto begun = instant::clock::now();
    const auto sizes = read(jobs, store::read_payload_sizes, stop);
    // Nothing is settled before the batch ends, so it ends early. Claiming the
    // rest again costs about as much as reading the sizes.
    const auto until = begun + 3s + (20 * (instant::clock::now() - begun));
    while (sizes && !jobs.empty()) {
      const auto [count, bytes] = first_part(jobs, *sizes);
      const byte_budget::share held{budget_, bytes, stop};
      if (stop.stop_requested() || (is_draining_ && is_draining_()))
        break;
      const auto loaded = load(jobs.first(count), stop);
      if (!loaded || loaded->empty())
        return loaded.transform([](const auto&) {});
      std::ranges::move(call(*loaded), answers.begin());
      if (std::ranges::any_of(answers.first(count), is_returned)
          || instant::clock::now() > until)
        break;
      jobs = jobs.subspan(count);
      answers = answers.subspan(count);
    }
    return sizes.transform([](const auto&) {});
  }

  /// The jobs with their payloads, up to the first that was deleted.
  expected<std::vector<shared_delivery>>
  load(job_list jobs, const std::stop_token& stop) const {
    return read(jobs, store::read_payloads, stop)
      .transform([jobs](const auto& payloads) {
        std::vector<shared_delivery> loaded;
        for (const auto& job : jobs) {
          auto whole = completed(job, payloads);
          if (!whole)
            break;
          loaded.push_back(std::move(whole));
        }
        return loaded;
      });
  }

  expected<store::rows_by_id> read(job_list jobs,
                                   decltype(store::read_payloads)& query,
                                   const std::stop_token& stop) const {
    std::vector<value> ids;
    for (const auto& job : jobs)
      if (lacks_payload(job))
        ids.push_back(job->shared_id());
    if (ids.empty())
      return {};
    const std::scoped_lock lock{read_mutex_};
    return pool_->take(30s, loan_purpose::other, stop)
      .and_then([&](connection_loan loan) {
        auto found = query(
          {*loan.database, database_->speaks(), jobs.front()->of()}, ids);
        const bool is_usable = !loan.database->is_lost();
        pool_->give_back(std::move(loan), is_usable);
        return found;
      });
  }

  shared_database database_;
  std::shared_ptr<const connection_pool> pool_;
  /// Workers read in turn, which leaves connections free for extending leases.
  mutable std::mutex read_mutex_;
  std::function<bool()> is_draining_;
  log_sink log_;
  byte_budget budget_;
};

handler loading_payload(std::shared_ptr<payload_loader> loader, handler inner) {
  return [loader = std::move(loader), inner = std::move(inner)](
           const delivery& job, context& about) -> handled {
    const auto copy = std::make_shared<const delivery>(job);
    const auto call = [&](payload_loader::job_list loaded) {
      context whole{*loaded.front(), {copy, &about.signal()}, about.client()};
      return std::vector{inner(*loaded.front(), whole)};
    };
    return loader->run({&copy, 1}, about.stopping(), call).front();
  };
}

} // namespace

handler_call with_loaded_payloads(handler_call inner,
                                  const queue_settings& settings) {
  const auto& jobs = settings.statements->description();
  if (!jobs.defers_payloads() || !settings.connections
      || !sql::defers_payloads(settings.database->speaks(), jobs))
    return inner;
  // A call holds one payload, and a wait would count against its time-out.
  if (auto* one = std::get_if<handler>(&inner))
    return loading_payload(std::make_shared<payload_loader>(settings, SIZE_MAX),
                           std::move(*one));
  const auto loader = std::make_shared<payload_loader>(
    settings,
    payload_bytes_per_worker * settings.statements->of().settings.workers);
  return batch_handler{
    .call = [loader, call = std::get<batch_handler>(std::move(inner))](
              auto batch, const auto& signal) {
      return loader->run(batch, signal->token(),
                         [&](auto part) { return call(part, signal); });
    }};
}

} // namespace inbox::actors
