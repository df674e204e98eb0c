#include "inbox/store/mender.hpp"

#include <algorithm>
#include <set>

#include "inbox/statements/bindings.hpp"
#include "inbox/statements/insertion.hpp"
#include "inbox/store/bulk_change.hpp"
#include "inbox/store/durable/actor_messages.hpp"
#include "inbox/store/durable/actors.hpp"
#include "inbox/store/jobs/leaving_jobs.hpp"
#include "inbox/store/jobs/redrive_check.hpp"
#include "inbox/store/lock_waits.hpp"

namespace inbox {

mender::mender(connection& on, const dialect& sql, const mending_statements& by,
               const mending& what, const mending_options& how)
  : on_{on},
    sql_{sql},
    what_{what},
    by_{by},
    how_{how},
    bound_{what.of},
    // Dead letters are due at once, also where the column keeps seconds.
    now_{what.which == mending::rows::dead && what.to
           ? std::chrono::floor<std::chrono::seconds>(how.now)
           : how.now} {
  if (what.which == mending::rows::dead)
    bound_.settings.group = what.of.dead_letter_group().value_or(
      what.of.group());
  bound_.settings.dead_letter = what.to ? what.to->group() : "";
  // A deletion meets the locks of rows that refer to its jobs. On MySQL it may
  // also scan a small table, and meet those of any job.
  if (what.deletes() && traits_of(sql).has_row_locks())
    lock_wait_ = 250ms;
}

expected<mended> mender::count() {
  return run(by_.count, {}).transform([this](const execution& found) {
    sum_.rows = static_cast<std::uint64_t>(
      found.rows->at(0, 0).as_integer().value_or(0));
    return std::move(sum_);
  });
}

expected<mended> mender::all() {
  value last;
  for (const auto* scan = &by_.scan_any;; scan = &by_.scan_next) {
    auto read = run(*scan, {&last, 1});
    if (scan == &by_.scan_any && read
        && read->rows->size() == mending_statements::scan_size) {
      scan = &by_.scan_first;
      read = run(*scan, {});
    }
    if (!read)
      return ended(read.error());
    auto rest = first_values(*read->rows);
    const bool is_last_scan = scan == &by_.scan_any || rest.size() < by_.page;
    if (!rest.empty())
      last = rest.back();
    const auto count = rest.size();
    rest.resize((count + by_.page - 1) / by_.page * by_.page, last);
    for (std::size_t at = 0; at < count; at += by_.page) {
      std::vector<value> found;
      if (auto done = change_page(by_.some, {&rest[at], by_.page}, found);
          !done)
        return ended(std::move(done.error()));
      if (at + by_.page <= count && !how_.dry_run && how_.goes_on
          && !how_.goes_on(sum_.rows))
        return std::move(sum_);
    }
    if (is_last_scan)
      return std::move(sum_);
  }
}

expected<mended> mender::pages(const statement& first, const value& from) {
  value last = from;
  for (const auto* find = &first;; find = &by_.next) {
    std::vector<value> found;
    if (auto done = change_page(*find, {&last, 1}, found); !done)
      return ended(std::move(done.error()));
    if (found.size() < by_.page || !how_.goes_on(sum_.rows))
      return std::move(sum_);
    last = std::move(found.back());
  }
}

expected<void> mender::change_page(const statement& find, ids by,
                                   std::vector<value>& found) {
  if (how_.dry_run) { // locks nothing, so that a reader can count
    std::ranges::unique_copy(by, std::back_inserter(found));
    auto rows = found;
    return count_rows(rows, sum_);
  }
  auto done = change_found(find, by, found);
  if (!done && done.error().code() == errc::busy && lock_wait_
      && (found.empty() || store::is_table_locked({on_, sql_, what_.of}))) {
    lock_wait_.reset(); // No job is to blame, so all wait as usual.
    done = change_found(find, by, found);
  }
  return done ? done : change_apart(found, done.error());
}

/// A full page of ids shares a transaction. The jobs that it skips as locked,
/// or fails to change, are then tried one by one.
expected<mended> mender::named(ids rows) {
  while (!rows.empty()) {
    const auto page = rows.first(
      std::clamp<std::size_t>(by_.page, 1, rows.size()));
    rows = rows.subspan(page.size());
    std::vector<value> changed;
    if (page.size() == by_.page)
      if (const auto done = change_found(by_.some, page, changed); !done) {
        if (done.error().is_session_lost())
          return ended(done.error());
        changed.clear();
      }
    std::set<std::string> changed_ids;
    for (const auto& id : changed)
      changed_ids.insert(id_text(id));
    for (const auto& id : page) {
      const auto found = changed_ids.erase(id_text(id)) > 0 ? true : alone(id);
      if (!found)
        return ended(found.error());
      if (!*found)
        sum_.missing.push_back(id);
    }
    if (!rows.empty() && how_.goes_on && !how_.goes_on(sum_.rows))
      break;
  }
  return std::move(sum_);
}

/// Halving finds a rejected row in a few transactions. It would wait for a lock
/// at each level, so after a lock the rows go singly.
expected<void> mender::change_apart(ids rows, const failure& why) {
  constexpr std::size_t most_changed_singly = 16;
  if (rows.empty() || !store::concerns_rows({on_, sql_, what_.of}, why))
    return std::unexpected(why);
  if (rows.size() > most_changed_singly && why.is_refusal())
    return change_part(rows.first(rows.size() / 2)).and_then([&] {
      return change_part(rows.subspan(rows.size() / 2));
    });
  for (const auto& id : rows)
    if (auto done = alone(id); !done)
      return std::unexpected(std::move(done.error()));
  return {};
}

expected<void> mender::change_part(ids rows) {
  std::vector<value> page{rows.begin(), rows.end()};
  page.resize(by_.page, rows.back());
  std::vector<value> found;
  return change_page(by_.some, page, found);
}

expected<bool> mender::alone(const value& id) {
  std::vector<value> found;
  auto done = change_found(by_.one, {&id, 1}, found);
  if (!done && !found.empty())
    done = store::leave_row({on_, sql_, what_.of}, id, done.error(), sum_);
  return done.transform([&found] { return !found.empty(); });
}

expected<void> mender::change_found(const statement& find, ids by,
                                    std::vector<value>& found) {
  std::vector<value> rows;
  mended counted;
  const auto change = [&] {
    return run(find, by)
      .and_then([&](const execution& answer) {
        rows = found = first_values(*answer.rows);
        return store::keep_redrivable({on_, sql_, what_.of}, what_, rows,
                                      how_.now, how_.are_named);
      })
      .and_then([&](std::optional<failure> why) {
        counted.kept = found.size() - rows.size();
        counted.why = std::move(why);
        return count_rows(rows, counted);
      })
      .and_then([&] {
        return how_.dry_run ? expected<void>{}
                            : change_with_links(rows, counted);
      });
  };
  const store::lock_wait_limit limit{on_, lock_wait_};
  return store::transact(on_, change).transform([&] {
    store::add_committed(counted, sum_);
  });
}

expected<void> mender::count_rows(std::vector<value>& rows,
                                  mended& counted) const {
  return sort_out_actors(rows, counted).and_then([&]() -> expected<void> {
    counted.rows += rows.size();
    if (what_.which != mending::rows::dead || !what_.deletes())
      return {};
    leaving_jobs links{on_, sql_, what_};
    return links.read(rows)
      .and_then([&links] { return links.count_unread(); })
      .transform(
        [&](std::uint64_t unread) { counted.unread_messages += unread; });
  });
}

expected<void> mender::sort_out_actors(std::vector<value>& rows,
                                       mended& counted) const {
  using for_actors = mending_options::for_actors;
  if (how_.actors == for_actors::change)
    return {};
  const bool are_kept = how_.actors == for_actors::keep;
  return store::find_actors({on_, sql_, what_.of}, rows)
    .transform([&](store::actor_keys actors) {
      std::erase_if(actors, [this](const auto& actor) { // It returns home.
        return what_.to && !what_.changes_table()
               && store::is_actor_key(*what_.to, actor.second);
      });
      if (are_kept)
        std::erase_if(rows, [&actors](const value& id) {
          return actors.contains(id_text(id));
        });
      (are_kept ? counted.actors_kept : counted.actors) += actors.size();
    });
}

expected<void> mender::change_with_links(ids rows, mended& counted) {
  leaving_jobs links{on_, sql_, what_};
  return links.read(rows)
    .and_then([&] { return change(rows); })
    .and_then([&](std::uint64_t changed) {
      counted.rows = changed;
      return links.finish();
    })
    .and_then([&] {
      return how_.before_commit && !rows.empty()
               ? how_.before_commit(rows, sum_, counted)
               : expected<void>{};
    });
}

expected<std::uint64_t> mender::change(ids rows) {
  std::uint64_t changed = 0;
  for (const auto& by : by_.change)
    for (; rows.size() >= by.ids; rows = rows.subspan(by.ids)) {
      const auto done = write(by.texts, rows.first(by.ids));
      if (!done)
        return done;
      changed += *done;
    }
  return changed;
}

/// A row that is copied to another table is deleted here, and no other is.
expected<std::uint64_t> mender::write(const std::vector<statement>& texts,
                                      ids rows) {
  std::optional<std::uint64_t> changed;
  for (const auto& text : texts) {
    const auto done = run(text, rows);
    if (!done)
      return std::unexpected(done.error());
    if (changed.value_or(done->affected) != done->affected)
      return refuse(errc::conflict, "the rows changed while they were moved");
    changed = done->affected;
  }
  return changed.value_or(0);
}

expected<execution> mender::run(const statement& what, ids rows) {
  return execute(on_, what, bound_, rows, now_);
}

std::unexpected<failure> mender::ended(failure why) const {
  if (sum_.rows == 0)
    return std::unexpected(std::move(why));
  return std::unexpected(
    failure{why.code(), "after " + std::to_string(sum_.rows)
                          + " rows were changed: " + why.message()}
      .with_native(why.native()));
}

} // namespace inbox
