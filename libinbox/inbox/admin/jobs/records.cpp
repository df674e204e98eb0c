// The calls of `admin` that read and change the records of an outbox.

#include "inbox/admin/call.hpp"
#include "inbox/delivery/detail/event_calls.hpp"
#include "inbox/statements/bindings.hpp"
#include "inbox/statements/mending.hpp"
#include "inbox/store/bulk_change.hpp"

namespace inbox {

namespace {

using detail::admin_call;

record_summary record_in(const row& r) {
  const auto at = [&r](std::size_t column) {
    return column < r.size() ? value::copy_of(r.at(column)) : value{};
  };
  return {.id = at(0),
          .created_at = to_time_value(r.at(1)),
          .processed_at = to_time_value(r.at(2)),
          .attempt = at(3),
          .last_error = at(4),
          .headers = at(5),
          .payload = at(6),
          .partition_key = at(7)};
}

expected<std::optional<record_summary>>
read_record(const admin_call& call, admin_query::kind what, const value& id) {
  return call.read({.what = what}, id).transform([](const shared_rows& rows) {
    return rows->size() == 0 ? std::nullopt
                             : std::optional{record_in({rows, 0})};
  });
}

using record_change = std::function<expected<void>(const value& id)>;

record_change by_statements(const admin_call& call,
                            std::vector<statement> statements) {
  return [&call, statements = std::move(statements)](
           const value& id) -> expected<void> {
    for (const auto& one : statements)
      if (const auto done = call.read(one, id); !done)
        return std::unexpected(done.error());
    return {};
  };
}

/// The outbox's custom discard, or else its mark of a single record.
record_change discard(const admin_call& call, record_statements all) {
  const auto* custom = find_custom(call.queue.description.custom(),
                                   event::discard, call.sql.name())
                         .value_or(nullptr);
  if (custom && custom->call)
    return [&call, custom](const value& id) {
      return detail::call_event(
        call.link.lend(), custom->call,
        settlement{.what = event::discard, .id = id, .held = {}});
    };
  all.custom.try_emplace(event::discard, 1, all.mark.back().text);
  return by_statements(call, all.custom[event::discard]);
}

enum class record_state : std::uint8_t { missing, waiting, processed };

/// Locks a waiting record, so that no relay claims it before the commit. A
/// relay sends from memory what it has claimed, so such a record is an error.
/// @param lock finds and locks the record if it waits and no process holds it.
expected<record_state> lock_record(const admin_call& call,
                                   const statement& lock, const value& id) {
  const auto locked = call.link.clock().and_then([&](time_point now) {
    return execute(call.link, lock, call.queue, {&id, 1}, now);
  });
  if (!locked)
    return std::unexpected(locked.error());
  if (locked->rows->size() > 0)
    return record_state::waiting;
  const auto found = read_record(call, admin_query::kind::find_record, id);
  if (!found)
    return std::unexpected(found.error());
  if (!*found)
    return record_state::missing;
  if (!(*found)->processed_at.is_null())
    return record_state::processed;
  return refuse(errc::conflict,
                "a relay or another transaction holds the record, so its "
                "message may still be sent; stop the relays, and try again");
}

expected<change_result> change_records(const admin_call& call,
                                       const std::vector<value>& ids,
                                       const record_change& change,
                                       bool waiting_only) {
  const auto finds = call.sql.mend(
    {.of = call.queue, .which = mending::rows::waiting});
  const auto typed = finds.and_then(
    [&](const auto&) { return read_ids(ids, call.link, call.queue); });
  if (!typed)
    return std::unexpected(typed.error());
  const auto change_one = [&](const value& id,
                              change_result& result) -> expected<void> {
    const auto state = lock_record(call, finds->one, id);
    if (!state)
      return std::unexpected(state.error());
    if (*state == record_state::missing)
      result.missing.push_back(ids[&id - typed->data()]); // as it was given
    else if (*state == record_state::processed && waiting_only)
      ++result.kept;
    else
      return change(id).transform([&result] { ++result.rows; });
    return {};
  };
  return store::change_together(call.tables(), *typed, change_one);
}

} // namespace

expected<record_counts> admin::record_stats(const subscription& outbox) {
  return run(outbox, [](const admin_call& call) {
    return call.read({.what = admin_query::kind::count_records})
      .transform([](const shared_rows& rows) {
        return record_counts::read(*rows, host_now());
      });
  });
}

expected<std::uint64_t>
admin::count_failed_records(const subscription& outbox) {
  return run(outbox, [](const admin_call& call) {
    return call.read({.what = admin_query::kind::count_failed_records})
      .transform(
        [](const shared_rows& rows) { return to_count(rows->at(0, 0)); });
  });
}

expected<record_page> admin::list_records(const subscription& outbox,
                                          const record_list_options& options) {
  if (options.limit == 0)
    return refuse(errc::invalid_setting, "limit is 0; set it to 1 or more");
  admin_query query{.what = admin_query::kind::list_records,
                    .state = {},
                    .limit = options.limit};
  if (!options.with_processed)
    query.state = job_state::ready;
  return run(outbox, [&](const admin_call& call) {
    return call.read_page(query, options.after)
      .transform([&](const auto& rows) {
        record_page page;
        for (std::size_t at = 0; at < rows->size(); ++at)
          page.records.push_back(record_in({rows, at}));
        if (rows->size() == options.limit)
          page.next = page.records.back().id;
        return page;
      });
  });
}

expected<std::optional<record_summary>>
admin::show_record(const subscription& outbox, const value& id) {
  return run(outbox, [&](const admin_call& call) {
    return read_ids({&id, 1}, call.link, outbox).and_then([&](const auto& ids) {
      return read_record(call, admin_query::kind::show_record, ids.front());
    });
  });
}

expected<change_result> admin::drop_records(const subscription& outbox,
                                            const std::vector<value>& ids) {
  return run(outbox, [&](const admin_call& call) {
    return call.sql.records(outbox.description).and_then([&](auto all) {
      return change_records(call, ids, discard(call, std::move(all)), true);
    });
  });
}

expected<change_result> admin::resend_records(const subscription& outbox,
                                              const std::vector<value>& ids) {
  return run(outbox, [&](const admin_call& call) {
    auto done
      = call.sql.administer(outbox, {.what = admin_query::kind::resend_record})
          .and_then([&](const statement& reset) {
            const std::vector all(reset.text.empty() ? 0 : 1, reset);
            return change_records(call, ids, by_statements(call, all), false);
          });
    if (done && done->rows > 0)
      call.wake(outbox);
    return done;
  });
}

} // namespace inbox
