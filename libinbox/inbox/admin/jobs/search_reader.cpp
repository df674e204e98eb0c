#include "inbox/admin/jobs/search_reader.hpp"

#include <map>
#include <ranges>

#include "inbox/admin/schema/stored_columns.hpp"
#include "inbox/statements/bindings.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox::detail {

namespace {

/// Every preview takes this many ids, so that a connection prepares one text.
constexpr std::uint32_t ids_per_preview = 100;
constexpr std::size_t longest_search_text = 1000;

expected<void> check_search_text(std::string_view name, std::string_view text) {
  if (text.size() <= longest_search_text && is_utf8(text)
      && text.find('\0') == std::string_view::npos)
    return {};
  return refuse(errc::invalid_setting,
                "the " + std::string{name}
                  + " to search for must be at most 1000 bytes of UTF-8, "
                    "without a NUL character");
}

/// A LIKE pattern in which no character of `text` is a wildcard.
std::string contains_pattern(std::string_view text) {
  std::string pattern = "%";
  for (const char c : text) {
    if (c == '%' || c == '_' || c == '!')
      pattern += '!';
    pattern += c;
  }
  return pattern + '%';
}

/// MySQL would compare other text with an integer column as 0.
bool may_hold_key(const stored_column& column, std::string_view key) {
  return column.type != column_type::integer
         || key.find_first_not_of("0123456789", key.starts_with('-') ? 1 : 0)
              == std::string_view::npos;
}

job_preview read_job_preview(const row& listed, const table& jobs) {
  constexpr std::size_t first = 8; // after the columns of a list
  return {.summary = read_job_summary(listed, jobs),
          .payload = value::copy_of(listed.at(first)),
          .progress = value::copy_of(listed.at(first + 1)),
          .unique_key = value::copy_of(listed.at(first + 2)),
          .partition_key = value::copy_of(listed.at(first + 3)),
          .created_at = to_time_value(listed.at(first + 4)),
          .status = value::copy_of(listed.at(first + 5))};
}

} // namespace

expected<shared_rows> or_no_dead_letters(expected<shared_rows> rows,
                                         const subscription& queue) {
  if (!rows && rows.error().code() == errc::schema && queue.dead_letter_table()
      && queue.description.has_custom(event::dead_letter))
    return std::make_shared<const row_set>();
  return rows;
}

expected<search_reader> search_reader::open(const admin_call& call,
                                            const search_options& options) {
  search_reader reader{call};
  return check_search_text("key", options.key)
    .and_then([&] { return check_search_text("error text", options.error); })
    .and_then([&] { return call.sql.look(call.queue); })
    .and_then([&](const look_statements&) {
      return read_stored_columns(call.link, call.queue);
    })
    .and_then([&](const table_facts& facts) {
      return reader.set_conditions(options, facts.columns);
    })
    .and_then([&] {
      return read_ids(
        {options.id ? &*options.id : nullptr, options.id ? 1U : 0}, call.link,
        call.queue);
    })
    .transform([&](const std::vector<value>& ids) {
      reader.arguments_ = {ids.empty() ? value{} : ids.front(), options.key,
                           contains_pattern(options.error),
                           options.from.value_or(time_point{}),
                           options.until.value_or(time_point{})};
      return std::move(reader);
    });
}

expected<void>
search_reader::set_conditions(const search_options& options,
                              std::span<const stored_column> columns) {
  using enum column_role;
  const auto& jobs = call_->queue.description;
  const auto stored = [&](column_role role) {
    const auto* column = jobs.find(role);
    return column ? find_named(columns, column->name) : nullptr;
  };
  state_ = options.state;
  query_ = {.has_id = options.id.has_value(),
            .has_error = !options.error.empty(),
            .has_from = options.from.has_value(),
            .has_until = options.until.has_value(),
            .only_unfinished = options.only_unfinished};
  for (const auto* column : {stored(priority), stored(retry_after)})
    query_.has_nullable_order |= column && column->may_be_null;
  query_.has_binary_payload = stored(payload)
                              && stored(payload)->type == column_type::bytes;
  if (options.key.empty())
    return {};
  if (!jobs.has(unique_key) && !jobs.has(partition_key))
    return refuse(errc::missing_role,
                  "the table has no unique_key or partition_key column, so "
                  "jobs cannot be searched by key");
  for (const auto role : {unique_key, partition_key})
    if (stored(role) && may_hold_key(*stored(role), options.key))
      query_.key_roles.push_back(role);
  matches_nothing_ = query_.key_roles.empty();
  return {};
}

expected<shared_rows> search_reader::scan(const search_cursor& cursor,
                                          std::uint32_t limit) {
  query_.pass = cursor.pass;
  arguments_.resize(search_query::first_sort_key);
  arguments_.insert(arguments_.end(), cursor.keys.begin(), cursor.keys.end());
  const auto& queue = call_->queue;
  const auto query = call_->sql.administer(
    queue, {.what = admin_query::kind::scan_jobs,
            .state = state_,
            .limit = limit,
            .after_id = !cursor.keys.empty(),
            .search = &query_});
  if (!query)
    return std::unexpected(query.error());
  if (query->text.empty() || matches_nothing_)
    return nullptr;
  return or_no_dead_letters(read(*query, {}), queue);
}

expected<std::vector<std::optional<job_preview>>>
search_reader::previews(std::span<const job_reference> jobs) const {
  std::vector<std::optional<job_preview>> found(jobs.size());
  for (const bool is_dead : {false, true}) {
    std::vector<value> ids;
    std::multimap<std::string, std::size_t> places;
    for (std::size_t at = 0; at < jobs.size(); ++at)
      if (jobs[at].is_dead == is_dead)
        places.emplace(id_text(ids.emplace_back(jobs[at].id)), at);
    const admin_query query{.what = admin_query::kind::preview_jobs,
                            .state = is_dead ? job_state::dead
                                             : job_state::ready,
                            .limit = ids_per_preview,
                            .search = &query_};
    for (std::size_t first = 0; first < ids.size(); first += ids_per_preview) {
      const auto rows = call_->sql.administer(call_->queue, query)
                          .and_then([&](const statement& text) {
                            return read(text,
                                        std::span{ids}.subspan(first)
                                          | std::views::take(ids_per_preview));
                          });
      if (!rows)
        return std::unexpected(rows.error());
      for (std::size_t at = 0; at < (*rows)->size(); ++at)
        while (const auto place = places.extract(id_text((*rows)->at(at, 0))))
          found[place.mapped()] = read_job_preview({*rows, at},
                                                   call_->queue.description);
    }
  }
  return found;
}

expected<shared_rows> search_reader::read(const statement& query,
                                          std::span<const value> ids) const {
  const bindings common{.of = call_->queue, .now = host_now()};
  std::vector<value> values;
  std::size_t ids_bound = 0;
  for (const auto& parameter : query.params) {
    if (parameter.what == placeholder::meaning::ids)
      values.push_back(ids[ids_bound++ % ids_per_preview % ids.size()]);
    else if (parameter.what != placeholder::meaning::value)
      values.push_back(value::copy_of(
        value_of(parameter.what, common).value_or(value_view{})));
    else if (parameter.column < arguments_.size())
      values.push_back(arguments_[parameter.column]);
    else
      return search_cursor::invalid();
  }
  return call_->link.execute(query.text, values)
    .transform([](const execution& done) { return done.rows; });
}

} // namespace inbox::detail
