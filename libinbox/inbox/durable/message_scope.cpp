#include "inbox/durable/message_scope.hpp"

#include "inbox/values/trace.hpp"

namespace inbox {

namespace {

class observed_call {
public:
  observed_call(message_observer* observer, hanging_message message)
    : observer_{observer}, message_{std::move(message)} {
    if (observer_ != nullptr)
      observer_->on_call(message_);
  }
  ~observed_call() {
    if (observer_ != nullptr)
      observer_->on_return(message_);
  }
  observed_call(const observed_call&) = delete;
  observed_call& operator=(const observed_call&) = delete;

private:
  message_observer* observer_;
  hanging_message message_;
};

} // namespace

/// A continuation belongs to the trace that has asked, whichever one replies.
void message_scope::run(const turn_order::item& item, const std::string& name,
                        bool is_direct,
                        const std::function<expected<void>()>& handle) const {
  const observed_call call{
    environment_.observer.get(),
    {.key = std::string{detail::actor_key_of(job_)},
     .job = id_text(job_.id()),
     .name = name,
     .number = is_direct ? 0 : item.ordinal(),
     .request_key = is_direct ? store::late_key(item.message->key) : ""}};
  const auto& trace = item.entry ? item.entry->trace
                                 : item.message->stamp.trace;
  std::optional<trace_scope> senders_trace;
  if (!trace.empty())
    senders_trace.emplace([&trace] { return trace; });
  // The turn has dealt with the error.
  (void)detail::trace_step(environment_.trace, job_, name, handle);
}

} // namespace inbox
