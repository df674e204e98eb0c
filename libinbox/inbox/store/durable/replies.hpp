#pragma once

// The table inbox_replies. A reply is stored under its actor's unique key, so
// that it outlives the job. Only a failure is ever replaced, when its request
// runs after all. A negative nonce has the message's tag in its upper half.

#include "inbox/statements/requests/request_key.hpp"
#include "inbox/store/executor.hpp"

namespace inbox::store {

/// The window for a key of `new_request_key`, which no caller repeats.
inline constexpr duration short_reply_window = 1min;

/// A stored reply of up to this many bytes is passed to a caller that repeats
/// its request in this process. That caller finds a longer one by polling.
inline constexpr std::size_t max_repeated_reply = 1024;

/// A key that is unique in every database, for a request that has none.
std::string new_request_key();
bool is_generated_key(std::string_view request_key) noexcept;

/// What a generated key becomes if its request is stored while a handler runs
/// it. Unlike that, it is looked up before a handler runs. Other keys stay.
std::string late_key(std::string_view request_key);
/// Whether the caller has chosen the key.
bool is_own_key(std::string_view request_key) noexcept;

/// Whether the reply to a request may have been stored and pruned by now.
bool may_have_expired(std::string_view request_key);

/// Where a waiting caller finds that its request's actor was erased. It has
/// neither key, because nothing of that actor may stay.
request_address erased_address(const request_address& request);

/// A request that has a reply keeps it. @pre the actors' jobs are locked.
expected<void> insert_replies(const executor& tables,
                              std::span<const stored_reply> replies,
                              time_point now);

/// The replies that exist, in any order. Those of more than `max_bytes` come
/// without their JSON.
expected<std::vector<stored_reply>>
read_replies(const executor& tables, std::span<const request_address> requests,
             std::size_t max_bytes = INT32_MAX);
bool is_left_out(const stored_reply& reply) noexcept;

/// What the sender of a request gets of a reply with its key: `key_clash` if
/// that answers a message with another name.
expected<std::string> reply_for(const request_address& request,
                                const stored_reply& reply);

/// An error as the answer to a request. A repeat would get the same, so it
/// loses a code that asks for one.
failure as_answer(failure why);
/// The error of a send, or of a read before it. Only an unknown commit leaves
/// the request's fate open.
failure as_unsent(failure why);
/// The error of a request whose direct turn may or may not commit.
failure unconfirmed_turn(std::string_view cause);

/// Deletes a request's reply if it is an error, and has the code if one is set.
expected<void> delete_failed_reply(const executor& tables,
                                   const request_address& request,
                                   std::optional<errc> code = {});

/// The reply to a request that has become a dead letter of `inbox.signals`.
stored_reply undelivered_reply(request_address request, const failure& why);
bool is_undelivered(const stored_reply& reply);
expected<void> delete_undelivered_reply(const executor& tables,
                                        const request_address& request);

/// Deletes a batch of replies whose window has ended between `from` and `now`.
/// @param from is moved past the deleted replies.
/// @returns whether there may be more.
expected<bool> prune_replies(const executor& tables, time_point& from,
                             time_point now);

} // namespace inbox::store
