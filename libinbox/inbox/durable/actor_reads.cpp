#include "inbox/steps/detail/actor_reads.hpp"

#include "inbox/admin/jobs/result_polls.hpp"
#include "inbox/steps/detail/typed_actor.hpp"
#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/durable/actors.hpp"
#include "inbox/store/durable/mail_view.hpp"
#include "inbox/store/durable/replies.hpp"

namespace inbox::detail {

expected<stored_state> read_state(const table_access& access,
                                  const std::string& unique_key) {
  return store::query_through(
    access, [&unique_key](const store::executor& tables) {
      return store::read_actor_state(tables, unique_key)
        .transform([&unique_key](store::job_of_key row) {
          return stored_state{.key = unique_key,
                              .json = std::move(row.payload),
                              .version = row.version};
        });
    });
}

expected<std::vector<stored_state>> list_states(const table_access& access,
                                                const actor_page& options) {
  constexpr std::size_t largest_page = 1000;
  if (options.limit == 0 || options.limit > largest_page)
    return refuse(errc::invalid_setting,
                  "the limit of a list is from 1 to 1000; read further pages "
                  "with actor_page::after");
  const actor_filter filter{.after = options.after,
                            .limit = static_cast<std::uint32_t>(options.limit)};
  return store::query_through(access, [&filter](const store::executor& tables) {
    return store::select_actor_range(tables, "payload", filter)
      .transform([&queue = *tables.of.queue](const std::vector<row>& actors) {
        std::vector<stored_state> page;
        for (const auto& actor : actors)
          page.push_back({.key = store::text_at(actor, 1).substr(
                            actor_key(queue, "").size()),
                          .json = store::text_at(actor, 0)});
        return page;
      });
  });
}

/// An actor that has not started has the default state.
std::optional<expected<std::string>>
answer_query(const actor_query& query, const expected<stored_state>& stored) {
  if (!stored && stored.error().code() != errc::no_such_job)
    return std::unexpected(store::as_unsent(as_read_error(stored.error())));
  if (stored && stored->version > query.version)
    return std::nullopt;
  try {
    const auto reply = query.call(stored ? stored->json : store::initial_state);
    return reply ? std::optional{reply->transform_error(store::as_answer)}
                 : reply;
  } catch (...) {
    return std::unexpected(
      exception_failure(errc::handler_failed, "the query threw: "));
  }
}

} // namespace inbox::detail
