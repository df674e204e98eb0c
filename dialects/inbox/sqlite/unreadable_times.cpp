#include "inbox/sqlite/unreadable_times.hpp"

#include "inbox/sqlite/dialect.hpp"
#include "inbox/sqlite/due_times.hpp"

namespace inbox::sqlite {

namespace {

/// How many rows are told of at most.
constexpr std::size_t remembered = 10'000;

/// A number that changes with every commit to the file, whoever made it.
std::uint32_t version_of(const open_file& in, const table_name& t) {
  std::uint32_t version = 0;
  sqlite3_file_control(in.raw(),
                       t.schema().empty() ? "main" : t.schema().c_str(),
                       SQLITE_FCNTL_DATA_VERSION, &version);
  return version;
}

} // namespace

expected<void> unreadable_times::prepare(open_file& in) {
  const auto& t = of_->description();
  if (!log_ || !t.has(column_role::retry_after))
    return {};
  meaning_ = std::make_unique<statement>(find_stranded(dialect{}, t));
  auto text = prepared::make(in, meaning_->text);
  if (!text)
    return std::unexpected(text.error());
  find_ = std::make_unique<ready_statement>(std::move(*text), *meaning_);
  return {};
}

/// A failure is left for the next claim to report.
void unreadable_times::look(open_file& in, time_point now) {
  if (!find_)
    return;
  const auto version = version_of(in, of_->description().name());
  if (version == seen_version_)
    return;
  seen_version_ = version;
  auto& rows = find_->text;
  if (!find_->bind({.of = of_->of(), .now = now}))
    return;
  if (!rows.each_row([&] { tell(rows.at(0), rows.at(1)); }))
    seen_version_ = {}; // so that the next claim checks again
}

void unreadable_times::tell(const value_view& id, const value_view& seen) {
  if (told_.size() >= remembered || !told_.insert(id.to_display()).second)
    return;
  const auto& t = of_->description();
  log_({log_level::error,
        "a job has an unreadable time and does not run until the time is "
        "corrected",
        {{"queue", of_->of().name},
         {"table", t.name().qualified()},
         {"column", t.find(column_role::retry_after)->name},
         {"id", id.to_display()},
         {"value", seen.to_display()}}});
}

} // namespace inbox::sqlite
