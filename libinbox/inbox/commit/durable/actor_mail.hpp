#pragma once

// Messages and replies for typed actors, as follow-ups for `inbox.signals`. A
// request there takes no lock on the job that it is for.

#include "inbox/commit/follow_ups.hpp"
#include "inbox/store/durable/actor_messages.hpp"

namespace inbox {

/// Where mail goes.
struct mail_address {
  std::string table{}; ///< its qualified name
  std::string queue{};
  /// Only this job gets the mail. If it is empty, the actor with `key` does,
  /// which starts if need be.
  std::string id{};
  std::string key{}; ///< the unique key
  /// Names the request that a reply belongs to. For a workflow, it is the name
  /// of the signal that it waits for.
  std::string call{};
  bool deletes_when_done = false; ///< its queue's setting; is not stored

  /// The address of a job, for the reply to one of its requests.
  static mail_address of(const delivery& job, std::string call);

  NLOHMANN_DEFINE_TYPE_INTRUSIVE(mail_address, table, queue, id, key, call)
};

/// @param from the id of the job that adds it, whose mail to one receiver keeps
///        its order. Mail without a sender keeps its order by receiver.
/// @returns `errc::too_large`.
expected<follow_up_job> actor_mail(const mail_address& to,
                                   const nlohmann::json& message,
                                   std::string_view from = {});

/// The reply to a request of an actor or a workflow. One that is too large
/// becomes an error.
/// @param result {"value": JSON}, {"text": a job's result} or `error_result`.
follow_up_job reply_mail(const mail_address& to, nlohmann::json result,
                         std::string_view from);

/// An error as `stored_value<expected<T>>` writes it.
nlohmann::json error_result(const failure& why);

} // namespace inbox
