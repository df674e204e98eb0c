#include "commands/left_records.hpp"

namespace inboxctl {

using inbox::errc;

namespace {

/// Whether the policy ends a record that failed so.
bool is_ended(const inbox::delivery& d, errc why) {
  using kind = inbox::failure_policy::kind;
  if (why == errc::busy || why == errc::not_started) // it is sent again
    return false;
  const auto& how = d.of().settings;
  const bool is_unreadable = why == errc::undecodable || why == errc::wrong_type
                             || why == errc::null_in_role;
  const auto& policy = is_unreadable ? how.on_decode_failure : how.on_failure;
  return policy.what == kind::drop || policy.what == kind::skip;
}

} // namespace

void left_records::note(const inbox::delivery& d,
                        const inbox::handled& answer) {
  const std::lock_guard lock{mutex_};
  if (answer || is_ended(d, answer.error().code()))
    ids_.erase(d.shared_id());
  else if (answer.error().code() != errc::not_started // its turn is to come
           && answer.error().code() != errc::interrupted)
    ids_.insert(inbox::value::copy_of(d.id()));
}

std::size_t left_records::size() const {
  const std::lock_guard lock{mutex_};
  return ids_.size();
}

inbox::handler noting(inbox::handler by, std::shared_ptr<left_records> in) {
  return [by = std::move(by), in = std::move(in)](const inbox::delivery& d,
                                                  inbox::context& about) {
    auto answer = by(d, about);
    in->note(d, answer);
    return answer;
  };
}

inbox::batch_handler noting(inbox::batch_handler by,
                            std::shared_ptr<left_records> in) {
  by.call = [call = std::move(by.call), in = std::move(in)](auto rows,
                                                            const auto& asked) {
    auto answers = call(rows, asked);
    for (std::size_t at = 0; at < answers.size(); ++at)
      in->note(*rows[at], answers[at]);
    return answers;
  };
  return by;
}

} // namespace inboxctl
