#include "inbox/sqlite/prepared.hpp"

#include "inbox/sqlite/errors.hpp"
#include "inbox/sqlite/statement_values.hpp"

namespace inbox::sqlite {

expected<prepared> prepared::make(open_file& in, std::string_view text,
                                  std::string_view* rest) {
  sqlite3_stmt* made = nullptr;
  const char* tail = nullptr;
  const int code = sqlite3_prepare_v3(in.raw(), text.data(),
                                      static_cast<int>(text.size()),
                                      SQLITE_PREPARE_PERSISTENT, &made, &tail);
  if (code != SQLITE_OK)
    return std::unexpected(in.fault(code));
  if (rest != nullptr)
    *rest = text.substr(static_cast<std::size_t>(tail - text.data()));
  return prepared{in.raw(), &in, made};
}

expected<prepared> prepared::make(sqlite3* handle, std::string_view text) {
  sqlite3_stmt* made = nullptr;
  const int code = sqlite3_prepare_v2(
    handle, text.data(), static_cast<int>(text.size()), &made, nullptr);
  if (code != SQLITE_OK)
    return std::unexpected(to_failure(code, handle));
  return prepared{handle, nullptr, made};
}

failure prepared::failure_of(int code) const {
  return in_ ? in_->fault(code) : to_failure(code, handle_);
}

bool prepared::is_read_only() const noexcept {
  return sqlite3_stmt_readonly(statement_.get()) != 0;
}

int prepared::placeholders() const noexcept {
  return sqlite3_bind_parameter_count(statement_.get());
}

int prepared::column_count() const noexcept {
  return sqlite3_column_count(statement_.get());
}

std::vector<std::string> prepared::columns() const {
  std::vector<std::string> names;
  for (int c = 0; c < column_count(); ++c)
    names.emplace_back(sqlite3_column_name(statement_.get(), c));
  return names;
}

expected<void> prepared::bind(int n, const value_view& v) {
  const int code = bind_value(statement_.get(), n, v);
  if (code != SQLITE_OK)
    return std::unexpected(failure_of(code));
  return {};
}

expected<void> prepared::bind(std::span<const value> values) {
  const int code = bind_values(statement_.get(), values);
  if (code != SQLITE_OK)
    return std::unexpected(failure_of(code));
  return {};
}

expected<bool> prepared::step() {
  const int code = sqlite3_step(statement_.get());
  if (code == SQLITE_ROW)
    return true;
  if (code == SQLITE_DONE)
    return false;
  auto why = failure_of(code);
  reset();
  return std::unexpected(std::move(why));
}

value_view prepared::at(int column) const noexcept {
  return value_of(sqlite3_column_value(statement_.get(), column),
                  in_ ? in_->stores() : encoding::utf16);
}

value_view prepared::text_at(int column) const noexcept {
  const auto* text = sqlite3_column_text(statement_.get(), column);
  const auto size = sqlite3_column_bytes(statement_.get(), column);
  return value_view::text(
    {reinterpret_cast<const char*>(text), static_cast<std::size_t>(size)});
}

void prepared::reset() noexcept {
  sqlite3_reset(statement_.get());
}

expected<std::uint64_t> prepared::run() {
  return each_row([] {}).transform(
    [this] { return static_cast<std::uint64_t>(sqlite3_changes(handle_)); });
}

ready_statement::ready_statement(prepared t, const statement& meaning)
  : text{std::move(t)}, meaning_{&meaning}, bound_(meaning.params.size()) {}

expected<void> ready_statement::bind(const bindings& with) {
  int n = 1;
  for (std::size_t at = 0; at < bound_.size(); ++at) {
    if (meaning_->params[at].what != placeholder::meaning::ids) {
      if (auto bound = bind_one(at, n++, with); !bound)
        return bound;
      continue;
    }
    for (const auto& id : with.ids)
      if (auto bound = text.bind(n++, id); !bound)
        return bound;
  }
  return {};
}

/// The names of a subscription never change, and lie at the same place for as
/// long as this lives.
expected<void> ready_statement::bind_one(std::size_t at, int n,
                                         const bindings& with) {
  using enum placeholder::meaning;
  const auto what = meaning_->params[at].what;
  const bool is_name = what == group || what == destination;
  if (is_name && bound_[at])
    return {};
  const auto v
    = inbox::value_of(meaning_->params[at], with).value_or(value_view{});
  if (const auto t = v.as_time())
    return bind_time(at, n, *t);
  auto bound = text.bind(n, v);
  bound_[at] = bound && is_name ? std::optional{time_point{}} : std::nullopt;
  return bound;
}

expected<void> ready_statement::bind_time(std::size_t at, int n, time_point t) {
  if (bound_[at] == t)
    return {};
  bound_[at].reset();
  // A claim compares with the same instant in many places, which is written
  // only once.
  if (t != written_) {
    instant_ = to_sql_text(t);
    written_ = t;
  }
  auto bound = text.bind(n, value_view::text(instant_));
  if (bound)
    bound_[at] = t;
  return bound;
}

} // namespace inbox::sqlite
