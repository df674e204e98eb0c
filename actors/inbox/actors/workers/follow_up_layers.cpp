#include "inbox/actors/workers/follow_up_layers.hpp"

#include "inbox/commit/job_channel.hpp"
#include "inbox/commit/publish_layers.hpp"

namespace inbox::actors {

handler with_publish_layers(handler inner) {
  const auto needs = inner.needs();
  const auto types = inner.types();
  return handler{
    [inner = std::move(inner)](const delivery& job, context& about) {
      auto answer = inner(job, about);
      pass_publish_layers(answer, job.of());
      return answer;
    },
    needs, types};
}

batch_handler with_publish_layers(batch_handler inner) {
  inner.call = [call = inner](auto jobs, const auto& signal) {
    auto answers = call(jobs, signal);
    for (auto& answer : answers)
      pass_publish_layers(answer, jobs.front()->of());
    return answers;
  };
  return inner;
}

std::shared_ptr<call_ends>
with_publish_layers(std::shared_ptr<call_ends> ends, const subscription& queue,
                    std::shared_ptr<after_calls> thread) {
  const auto routes = job_channel::routes_of(queue);
  if (!routes || routes->layers.empty())
    return ends;
  return std::make_shared<call_ends>(call_ends::forwarder{
    [ends = std::move(ends), layers = routes->layers,
     thread = std::move(thread)](std::vector<call_end>& ended) {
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

} // namespace inbox::actors
