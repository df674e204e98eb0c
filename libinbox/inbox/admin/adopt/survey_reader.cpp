#include "inbox/admin/adopt/survey_reader.hpp"

#include "inbox/admin/adopt/constraints.hpp"
#include "inbox/admin/adopt/planner.hpp"

namespace inbox::adopt {

namespace {

/// The least description that `connection::examine` accepts.
expected<subscription> probe_for(const table_name& name) {
  table_spec spec;
  spec.schema = name.schema();
  spec.name = name.name();
  spec.columns = {{.name = "inbox_probe", .role = column_role::id}};
  return table::make(std::move(spec)).transform([](table described) {
    return subscription{
      .name = "probe", .description = std::move(described), .settings = {}};
  });
}

/// A column without a declared type is what its values are.
void infer_missing_type(column_survey& column) {
  auto& stored = column.stored;
  if (!stored.declared.empty())
    return;
  const auto is_integer = [](const sampled_value& v) {
    return to_integer(v.text).has_value();
  };
  if (!column.values.empty()
      && std::ranges::all_of(column.values, is_integer)) {
    stored.type = column_type::integer;
    return;
  }
  stored.type = column_type::text;
  stored.holds = {value_kind::text, value_kind::time};
}

class survey_reader {
public:
  survey_reader(connection& link, const dialect& sql, const surveyor& catalog,
                const table_name& name)
    : link_(link), sql_(sql), surveyor_(catalog), survey_{.name = name} {}

  expected<table_survey> read() && {
    auto done = probe_for(survey_.name)
                  .and_then(
                    [this](const auto& probe) { return read_columns(probe); })
                  .and_then([this] { return read_catalog(); });
    for (auto& column : survey_.columns)
      if (done)
        done = sample(column);
    return done.transform([this] { return std::move(survey_); });
  }

private:
  expected<void> read_columns(const subscription& probe) {
    const auto built = sql_.build(probe);
    survey_.has_row_locks = built
                            || built.error().code() != errc::unsupported_form;
    return link_.examine(probe, survey_.name)
      .transform([this](table_facts facts) {
        for (auto& stored : facts.columns) {
          stored.type = surveyor_.intended_type(stored);
          survey_.columns.push_back(
            {.stored = stored,
             .default_value = constant_of(stored.initial),
             .is_indexable = surveyor_.is_indexable(stored)});
        }
      });
  }

  expected<void> read_catalog() {
    const auto queries = surveyor_.catalog(sql_, survey_.name);
    std::vector<std::string> checks;
    std::vector<std::string> leading;
    for (const auto& [query, texts] :
         {std::pair{&queries.primary_key, &survey_.primary_key},
          std::pair{&queries.checks, &checks},
          std::pair{&queries.index_names, &survey_.index_names},
          std::pair{&queries.leading_columns, &leading},
          std::pair{&queries.referring_tables, &survey_.referring_tables}}) {
      const auto result = link_.execute(*query, queries.arguments);
      if (!result)
        return std::unexpected(result.error());
      for (std::size_t at = 0; at < result->rows->size(); ++at)
        texts->emplace_back(result->rows->at(at, 0).as_octets().value_or(""));
    }
    auto indexes = read_unique_indexes(link_, queries);
    if (!indexes)
      return std::unexpected(std::move(indexes.error()));
    survey_.unique_indexes = std::move(*indexes);
    for (const auto& text : checks)
      read_checks(text, survey_.columns);
    for (auto& column : survey_.columns)
      column.leads_index = std::ranges::count(leading, column.name()) > 0;
    return {};
  }

  std::string sample_query(const column_survey& column) const {
    std::string order;
    for (const auto& key : survey_.primary_key)
      append_item(order, concat({"inbox_job.", sql_.quote(key), " DESC"}));
    return concat(
      {"SELECT inbox_value, count(*) FROM (SELECT ",
       surveyor_.text_prefix(sql_.quote(column.name()), sampled_characters),
       " AS inbox_value FROM ", sql_.quote_table(survey_.name), " AS inbox_job",
       order.empty() ? "" : " ORDER BY ", order, " LIMIT ",
       std::to_string(sampled_rows), ") AS inbox_sample GROUP BY inbox_value",
       " ORDER BY inbox_value IS NULL DESC, count(*) DESC, inbox_value LIMIT ",
       std::to_string(sampled_values + 2)});
  }

  expected<void> sample(column_survey& column) {
    const auto& stored = column.stored;
    if (stored.type == column_type::json || stored.type == column_type::bytes)
      return {};
    return link_.execute(sample_query(column), {})
      .transform([&](const auto& result) {
        const row_set& rows = *result.rows;
        for (std::size_t at = 0; at < rows.size(); ++at) {
          const auto text = rows.at(at, 0).as_octets();
          const auto count = static_cast<std::uint64_t>(
            rows.at(at, 1).as_integer().value_or(0));
          if (!text)
            column.nulls = count;
          else if (column.values.size() < sampled_values)
            column.values.push_back(
              {.text = std::string{*text}, .rows = count});
          else
            column.has_more_values = true;
        }
        infer_missing_type(column);
        if (type_for(column, column_role::retry_after) == column_type::time)
          column.future_rows = count_future_rows(
            {link_, sql_, survey_.name}, surveyor_, column.name(),
            survey_.primary_key.empty() ? "" : survey_.primary_key.front());
      });
  }

  connection& link_;
  const dialect& sql_;
  const surveyor& surveyor_;
  table_survey survey_;
};

} // namespace

expected<table_survey> read_survey(connection& link, const dialect& sql,
                                   const surveyor& catalog,
                                   const table_name& name) {
  return survey_reader{link, sql, catalog, name}.read();
}

} // namespace inbox::adopt
