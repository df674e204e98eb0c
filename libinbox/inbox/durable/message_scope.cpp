#include "inbox/durable/message_scope.hpp"

#include "inbox/values/trace.hpp"

namespace inbox {

namespace {

thread_local const detail::actor_type* running_actor_type = nullptr;

class observed_call {
public:
  observed_call(const workflow_environment& environment,
                const running_message& message)
    : observer_{environment.observer.get()}, message_{message} {
    if (observer_ != nullptr)
      observer_->on_call(message_);
    running_actor_type = environment.function.actor_type();
  }
  ~observed_call() {
    running_actor_type = outer_;
    if (observer_ != nullptr)
      observer_->on_return(message_);
  }
  observed_call(const observed_call&) = delete;
  observed_call& operator=(const observed_call&) = delete;

private:
  message_observer* observer_;
  running_message message_;
  const detail::actor_type* outer_ = running_actor_type;
};

} // namespace

void note_blocking_ask() {
  if (running_actor_type != nullptr)
    running_actor_type->note_blocking_ask();
}

/// A continuation belongs to the trace that has asked, whichever one replies.
void message_scope::run(const turn_order::item& item, const std::string& name,
                        bool is_direct,
                        const std::function<expected<void>()>& handle) const {
  const observed_call call{
    environment_,
    {.key = detail::actor_key_of(job_),
     .job = job_.id().as_integer().value_or(0),
     .name = name,
     .number = is_direct ? 0 : item.ordinal(),
     .request_key = is_direct ? std::string_view{item.message->key} : ""}};
  const auto& trace = item.entry ? item.entry->trace
                                 : item.message->stamp.trace;
  std::optional<trace_scope> senders_trace;
  if (!trace.empty())
    senders_trace.emplace([&trace] { return trace; });
  // The turn has dealt with the error.
  (void)detail::trace_step(environment_.trace, job_, name, handle);
}

} // namespace inbox
