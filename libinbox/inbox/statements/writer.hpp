#pragma once

#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "inbox/statements/detail/dialect_traits.hpp"
#include "inbox/statements/dialect.hpp"

namespace inbox::sql {

/// A name between two of these marks. A mark within the name is doubled.
std::string quoted(std::string_view name, char mark);

/// A text as an SQL literal.
std::string quoted_text(std::string_view text);

class writer;

/// A part of a statement: a condition, an assignment or an expression. It is
/// empty when the table has no column for it, and is then left out.
using fragment = std::function<void(writer&)>;

/// Writes one statement from left to right, so that the calls read like its
/// text. Keeps what each placeholder means.
class writer {
public:
  /// @param speaks quotes names and numbers placeholders. It outlives this.
  explicit writer(const dialect& speaks) noexcept : speaks_{speaks} {}

  const dialect& speaks() const noexcept { return speaks_; }
  const dialect_traits& traits() const noexcept { return traits_of(speaks_); }

  writer& text(std::string_view sql);

  /// A name, quoted.
  writer& name(std::string_view identifier);
  writer& name(const table_column& c) { return name(c.name); }
  /// A table's name, each part quoted on its own (C-033).
  writer& name(const table_name& t);
  /// Names, quoted, separated by commas.
  writer& names(std::span<const table_column> columns);

  /// The next placeholder.
  writer& bind(placeholder what);
  writer& bind(placeholder::meaning what) { return bind(placeholder{what, 0}); }
  /// A placeholder whose value is known now.
  writer& bind_value(value known);

  writer& put(const fragment& p);

  /// `a, b, c`, without the empty fragments.
  writer& list(std::span<const fragment> fragments);
  /// ` SET a, b`; at least one fragment is not empty.
  writer& set(const std::vector<fragment>& assignments);
  /// ` WHERE a AND b`; nothing at all when every condition is empty (C-034).
  writer& where(const std::vector<fragment>& conditions);
  /// ` ORDER BY a, b`.
  writer& order_by(const std::vector<fragment>& keys);

  statement finish() { return std::move(written_); }
  /// What was passed to `bind_value`, in order.
  std::vector<value> take_values() { return std::move(values_); }

private:
  writer& joined(std::span<const fragment> fragments, std::string_view before,
                 std::string_view between);

  const dialect& speaks_;
  statement written_;
  std::vector<value> values_;
};

} // namespace inbox::sql
