#include "inbox/actors/result_reader.hpp"

#include <map>

#include "inbox/admin/result_polls.hpp"

namespace inbox {

namespace actors {

using result_host = result_reader::extend_with<
  actors::interface<caf::result<void>(actors::tick)>>;

class result_reader_state {
public:
  using interface_type = result_host;
  static inline const char* name = "inbox.result_reader";

  explicit result_reader_state(result_host::pointer self) : self_{self} {}

  result_host::behavior_type start(const std::shared_ptr<pool>& database) {
    admin_.emplace(*database);
    return {
      [this](await_result& request) -> caf::result<result_reply> {
        auto promise = self_->make_response_promise<result_reply>();
        const inbox::detail::result_polls polls{steady_now(self_),
                                                request.timeout};
        waits_.emplace(++last_, wait{.request = std::move(request),
                                     .polls = polls,
                                     .promise = promise});
        poll_job(last_);
        return promise;
      },
      [this](tick due) { poll_job(due.timer); },
    };
  }

private:
  struct wait {
    await_result request;
    inbox::detail::result_polls polls;
    caf::typed_response_promise<result_reply> promise;
  };

  void poll_job(std::uint64_t number) {
    auto& [request, polls, promise] = waits_.at(number);
    auto found = request.queue ? admin_->result(*request.queue, request.id)
                               : tl::make_unexpected(request.queue.error());
    const auto now = steady_now(self_);
    if (!polls.is_final(found, now)) {
      tell_after(self_, result_host{self_}, polls.pause(now),
                 tick{.timer = number});
      return;
    }
    if (request.timeout > duration::zero())
      found = polls.answer(std::move(found), request.id);
    promise.deliver(result_reply{.job = std::move(found)});
    waits_.erase(number);
  }

  result_host::pointer self_;
  std::optional<admin> admin_;
  std::map<std::uint64_t, wait> waits_;
  std::uint64_t last_ = 0;
};

} // namespace actors

result_reader spawn_result_reader(caf::actor_system& host, pool database) {
  return actors::spawn_state<actors::result_reader_state, caf::detached>(
    host, std::make_shared<pool>(std::move(database)));
}

} // namespace inbox
