// Finds the jobs that `admin::erase` removes, and ends them first.

#include <algorithm>

#include "inbox/admin/call.hpp"
#include "inbox/admin/workflows/family_cancel.hpp"
#include "inbox/commit/durable/message_closer.hpp"
#include "inbox/store/control/processes.hpp"
#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/durable/actors.hpp"
#include "inbox/store/jobs/erasure.hpp"
#include "inbox/store/jobs/jobs.hpp"
#include "inbox/store/mail/queued_mail.hpp"
#include "inbox/store/workflows/children.hpp"
#include "inbox/store/workflows/parent_address.hpp"
#include "inbox/table/detail/cells.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

bool is_nothing(const erase_result& result) {
  return result.jobs + result.set_aside + result.replies + result.routed == 0;
}

void add_erased(const erase_result& part, erase_result& sum) {
  sum.jobs += part.jobs;
  sum.unread += part.unread;
  sum.set_aside += part.set_aside;
  sum.replies += part.replies;
  sum.routed += part.routed;
}

class job_eraser {
public:
  job_eraser(const detail::admin_call& call, const erase_options& options)
    : api_{call.database, call.link, call.settings},
      call_{call},
      options_{options} {}

  expected<void> erase_id(const value& id) {
    return read_ids({&id, 1}, call_.link, call_.queue)
      .and_then([this](const std::vector<value>& ids) { return add(ids); })
      .and_then([this] { return take_key_of_job(); })
      .and_then([this] { return keep_key_of_others(); })
      .and_then([this] { return erase(); });
  }

  /// Erases the actor with that key, and the other jobs with that unique key.
  /// Mail and replies can be all that is left of either.
  expected<void> erase_key(const std::string& key) {
    if (!is_standard_table(call_.queue.description))
      return find(key).and_then([this] { return erase(); });
    const auto whole = call_.queue.group() + "/" + key;
    auto done = find(whole);
    const bool is_no_actor = !jobs_.empty() && !has_actor();
    if (done && !is_no_actor)
      done = erase_with_successor(whole);
    done = done.and_then([&] { return erase_unique_key(key); });
    if (done && is_no_actor && is_nothing(result))
      return refuse(
        errc::invalid_setting,
        "the job with the unique key \"" + to_printable(whole, 255)
          + "\" is not recognised as an actor; erase it by that whole key");
    return done;
  }

  erase_result result;

private:
  /// "QUEUE/KEY" may be another actor's own key, so it never stands for KEY.
  /// A repeated command would otherwise erase a second actor.
  expected<void> erase_unique_key(const std::string& key) {
    if (auto found = find(key); !found)
      return found;
    const bool has_prefix = store::is_actor_key(call_.queue, key);
    if ((has_prefix && jobs_.empty())
        || ((has_prefix || has_actor()) && !is_nothing(result)))
      return {};
    if (has_prefix && has_actor())
      return refuse_actor();
    return erase_with_successor(key);
  }

  /// During the search, a job may have had mail and replies, and mail that was
  /// being delivered may have started another.
  expected<void> erase_with_successor(const std::string& key) {
    const bool had_jobs = !jobs_.empty();
    if (auto done = erase(); !done || options_.dry_run)
      return done;
    return find(key).and_then(
      [&] { return had_jobs || !jobs_.empty() ? erase() : expected<void>{}; });
  }

  /// A table of dead letters may have ids of its own, and the database may
  /// compare keys loosely. So each row's key is compared here.
  expected<void> find(const std::string& unique_key) {
    jobs_.clear();
    unique_key_ = unique_key;
    return store::read_ids_with_key(call_.tables(), unique_key)
      .and_then([this](const std::vector<value>& ids) { return add(ids); })
      .and_then([&] {
        std::erase_if(jobs_, [&](const store::erased_job& job) {
          return job.unique_key != unique_key
                 && job.unique_key != id_text(value::bytes(unique_key));
        });
        return keep_key_of_others();
      });
  }

  /// Skips the ids of other queues.
  expected<void> add(std::span<const value> ids) {
    const auto actors = store::find_actors(call_.tables(), ids);
    if (!actors)
      return std::unexpected(actors.error());
    for (const auto& id : ids)
      for (const auto where :
           {job_location::queue, job_location::dead_letters}) {
        const auto job = api_.show(call_.queue, id, where);
        if (!job)
          return std::unexpected(job.error());
        if (const auto& found = *job)
          add(id, *found, where, actors->contains(id_text(id)));
        if (*job && !call_.queue.dead_letter_table())
          break;
      }
    return {};
  }

  void add(const value& id, const row& job, job_location where, bool is_actor) {
    const auto text = [&](column_role role) {
      const auto cell = cell_of(job, call_.queue.description, role);
      return cell.is_null() ? "" : id_text(cell);
    };
    jobs_.push_back({.id = id,
                     .run_id = text(column_role::run_id),
                     .unique_key = text(column_role::unique_key),
                     .parent = text(column_role::parent),
                     .is_dead_letter = where == job_location::dead_letters,
                     .is_actor = is_actor});
  }

  [[nodiscard]] bool has_actor() const {
    return std::ranges::any_of(jobs_, &store::erased_job::is_actor);
  }

  [[nodiscard]] std::string actor_key() const {
    return std::string{store::bare_key(call_.queue, unique_key_.value_or(""))};
  }

  [[nodiscard]] expected<void> refuse_actor() const {
    return refuse(
      errc::invalid_setting,
      "job " + id_text(jobs_.front().id) + " is the actor \""
        + to_printable(actor_key(), 255)
        + "\"; erase it by exactly that key, with inboxctl actor erase");
  }

  /// Keys of actors are often numbers, and one must never be taken for an id.
  expected<void> take_key_of_job() {
    if (jobs_.size() > 1)
      return refuse(errc::conflict,
                    "both a job and a dead letter have this id; erase one by "
                    "its unique key, or with SQL");
    if (!jobs_.empty() && !jobs_.front().unique_key.empty())
      unique_key_ = jobs_.front().unique_key;
    return has_actor() ? refuse_actor() : expected<void>{};
  }

  /// What is stored under a key stays while another job has that key.
  expected<void> keep_key_of_others() {
    if (!unique_key_ || has_actor())
      return {};
    return store::read_ids_with_key(call_.tables(), *unique_key_)
      .transform([this](const std::vector<value>& ids) {
        if (ids.size() > jobs_.size())
          unique_key_.reset();
      });
  }

  /// A workflow reads its children's outcomes again at each replay.
  expected<void> check_parent_has_ended(const store::erased_job& job) const {
    const auto link = store::read_child_link(call_.tables(), job.parent);
    if (!link || link->empty())
      return link.transform([](const auto&) {});
    if (const auto state = to_child_state(store::text_at(link->front(), 1));
        state == child_state::unfinished || state == child_state::cancelled)
      return {};
    const auto parent = store::read_parent_job(
      store::text_at(link->front(), 0));
    const value id{parent.id};
    const auto goes_on = queue_of_child(parent, call_.queue,
                                        call_.settings.queues)
                           .and_then([&](const subscription& queue) {
                             return read_ids({&id, 1}, call_.link, queue)
                               .and_then([&](const std::vector<value>& ids) {
                                 return store::is_unfinished(
                                   {call_.link, call_.sql, queue}, ids.front());
                               });
                           });
    if (goes_on != true)
      return goes_on.transform([](bool) {});
    return refuse(errc::conflict,
                  "job " + parent.id + " of " + parent.queue
                    + " still needs the outcome of its child " + id_text(job.id)
                    + "; wait until it ends, or cancel or erase it first");
  }

  /// The cancel stops handlers and children, and tells parents and callers. A
  /// job may get its run id until then.
  expected<void> end_jobs() {
    for (auto& job : jobs_) {
      if (job.is_actor || job.is_dead_letter)
        continue;
      const auto ended = api_
                           .cancel(call_.queue, {job.id},
                                   {.wait = options_.wait, .force = true})
                           .and_then([&](const auto&) {
                             return store::read_job(call_.tables(), job.id);
                           });
      if (!ended)
        return std::unexpected(ended.error());
      if (!ended->empty())
        job.run_id = store::text_at(ended->front(), 0);
    }
    return {};
  }

  /// An actor may have passed its mail to a successor during the search.
  expected<erase_result> commit(const store::erasure& erasure) {
    const auto key = unique_key_.value_or("");
    if (auto found = has_actor() ? find(key) : expected<void>{}; !found)
      return std::unexpected(std::move(found).error());
    const auto close = [&](store::mail_owner job,
                           const message_closer::work& end) {
      job.unique_key = key;
      return message_closer::run(call_.tables(), std::move(job),
                                 [&end](message_closer& closer) {
                                   closer.is_erased = true;
                                   return end(closer);
                                 });
    };
    const store::erased_mail_enders enders{
      .end_actor =
        [&close](const store::erased_job& job) {
          return close(
            {.id = job.id, .run_id = job.run_id, .is_typed_actor = true},
            [](message_closer& closer) {
              return closer.end_all(erased_receiver(), end_cause::removal);
            });
        },
      .end_message =
        [&](const mail_item& message) {
          return close(
            {.id = jobs_.empty() ? value{store::no_sender} : jobs_.back().id},
            [&message](message_closer& closer) {
              return closer.discard(message, erased_receiver());
            });
        }};
    auto erased = store::repeat_after_conflict([&] {
      return store::transact(call_.link,
                             [&] { return erasure.run(jobs_, enders); });
    });
    if (erased && has_actor()) // Without a grant for that, the key expires.
      std::ignore = store::forget_actor(call_.tables(), actor_key());
    return erased;
  }

  expected<void> erase() {
    for (const auto& job : jobs_)
      if (auto may = check_parent_has_ended(job); !may)
        return may;
    store::erasure erasure{call_.tables(), unique_key_};
    const auto erased = (options_.dry_run ? expected<void>{} : end_jobs())
                          .and_then([&] { return erasure.search(jobs_); })
                          .and_then([&] {
                            return options_.dry_run ? erasure.count(jobs_)
                                                    : commit(erasure);
                          });
    if (has_actor())
      result.actor_key = actor_key();
    return erased.transform(
      [this](const erase_result& part) { add_erased(part, result); });
  }

  admin api_; ///< never replaces the connection of `call_`
  const detail::admin_call& call_;
  const erase_options& options_;
  std::optional<std::string> unique_key_;
  std::vector<store::erased_job> jobs_;
};

} // namespace

expected<erase_result> admin::erase(const subscription& queue,
                                    const erase_options& which) {
  using result = expected<erase_result>;
  return run(queue, [&](const detail::admin_call& call) -> result {
    if (which.id.is_null() == which.key.value_or("").empty())
      return refuse(errc::invalid_setting,
                    "name either an id, or a key that is not empty");
    job_eraser eraser{call, which};
    auto erased = which.id.is_null() ? eraser.erase_key(which.key.value_or(""))
                                     : eraser.erase_id(which.id);
    if (!erased || !is_nothing(eraser.result))
      return erased.transform([&eraser] { return eraser.result; });
    return refuse(errc::no_such_job,
                  which.key ? "nothing is stored under the key \""
                                + to_printable(*which.key, 255) + "\""
                            : "there is no job with the id "
                                + which.id.view().to_display());
  });
}

} // namespace inbox
