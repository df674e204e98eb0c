// The calls of `admin` that read a durable actor's state and mail.

#include <algorithm>
#include <ranges>

#include "inbox/admin/call.hpp"
#include "inbox/admin/workflows/forgotten_steps.hpp"
#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/durable/actors.hpp"
#include "inbox/store/durable/mail_view.hpp"
#include "inbox/store/workflows/steps.hpp"

namespace inbox {

namespace {

/// Reads one message more than the limit, to detect that there are more.
expected<mail_page> read_mail_page(const store::executor& tables,
                                   const value& id, const std::string& run_id,
                                   mail_options options) {
  options.limit = std::clamp(options.limit, 1U, 1U << 30U) + 1;
  mail_page page;
  const auto add = [&](std::vector<mail_item> found, bool keeps_newest) {
    if (found.size() == options.limit) {
      found.erase(keeps_newest ? found.begin() : found.end() - 1);
      page.has_more = true;
    }
    std::ranges::move(found, std::back_inserter(page.messages));
  };
  expected<void> done;
  if (!run_id.empty() && options.error.empty())
    done = store::read_steps(tables, run_id)
             .and_then([&](const std::vector<step_record>& records) {
               add(received_messages(records,
                                     options.after > 0 ? 0 : options.limit),
                   true);
               return store::read_unread(tables, run_id, options);
             })
             .transform([&](std::vector<mail_item> unread) {
               add(std::move(unread), false);
             });
  for (auto& message : page.messages)
    message.job = id_text(id);
  return done.and_then([&] { return store::read_aside(tables, id, options); })
    .transform([&](const std::vector<store::stored_aside>& aside) {
      add(std::ranges::to<std::vector>(
            std::views::transform(aside, &store::stored_aside::message)),
          false);
      return std::move(page);
    });
}

void name_actor(const subscription& queue, const row& job, mail_page& page) {
  const auto at = job.find("unique_key");
  const auto key = at ? store::text_at(job, *at) : "";
  std::erase_if(page.messages,
                [&](const mail_item& message) { // see `may_belong_to`
                  return !key.empty() && !message.actor_key.empty()
                         && message.actor_key != store::bare_key(queue, key);
                });
  for (auto& message : page.messages)
    if (message.topic == store::actor_topic && store::is_actor_key(queue, key))
      message.actor_key = store::bare_key(queue, key);
}

} // namespace

std::string_view to_string(mail_state state) noexcept {
  switch (state) {
    case mail_state::received: return "received";
    case mail_state::unread: return "unread";
    case mail_state::set_aside: return "set_aside";
  }
  return "unknown";
}

/// Messages that were set aside outlive their job.
expected<mail_page> admin::mail(const subscription& queue, const value& id,
                                const mail_options& options) {
  const auto* column = queue.description.find(column_role::run_id);
  if (!column)
    return mail_page{};
  const auto job = id.is_null() ? std::optional<row>{} : show(queue, id);
  if (!job)
    return std::unexpected(job.error());
  const auto at = *job ? (*job)->find(column->name) : std::nullopt;
  return run(queue, [&](const detail::admin_call& call) -> expected<mail_page> {
    auto page = read_mail_page(call.tables(), id,
                               at ? store::text_at(**job, *at) : "", options);
    if (page && page->messages.empty() && !*job && !id.is_null())
      return refuse(errc::no_such_job,
                    "there is no job with the id " + id.view().to_display());
    if (page && *job)
      name_actor(queue, **job, *page);
    return page;
  });
}

expected<value> admin::find_by_key(const subscription& queue,
                                   const std::string& unique_key) {
  return run(queue, [&](const detail::admin_call& call) {
    return store::read_job_of_key(call.tables(), unique_key)
      .transform([](store::job_of_key job) { return std::move(job.id); });
  });
}

expected<std::vector<value>> admin::find_actors(const subscription& queue,
                                                std::span<const value> ids) {
  return run(queue, [&](const detail::admin_call& call) {
    return read_ids(ids, call.link, queue).and_then([&](auto jobs) {
      return store::find_actors(call.tables(), jobs)
        .transform([&](const auto& found) {
          std::erase_if(jobs, [&found](const value& id) {
            return !found.contains(id_text(id));
          });
          return std::move(jobs);
        });
    });
  });
}

expected<std::string> admin::actor_state(const subscription& queue,
                                         const std::string& unique_key) {
  return run(queue, [&](const detail::admin_call& call) {
    return store::read_actor_state(call.tables(), unique_key)
      .transform(
        [](store::job_of_key actor) { return std::move(actor.payload); });
  });
}

} // namespace inbox
