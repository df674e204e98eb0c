#pragma once

#include <memory_resource>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "inbox/postgres/oid.hpp"
#include "inbox/values/row.hpp"

namespace inbox::postgres {

/// The parameters of one statement as libpq takes them, in one buffer. Each is
/// in the binary form if its type has one here, and otherwise text.
class arguments {
public:
  arguments() = default;
  /// @param room outlives this, and what this is moved to.
  explicit arguments(std::pmr::memory_resource* room)
    : octets_{room}, pieces_{room} {}

  /// The next parameter, for a placeholder of this type.
  /// @returns `errc::wrong_type` naming value and type when they do not fit.
  expected<void> add(const value_view& v, Oid type);

  /// The next parameter, an array of these values without NULLs.
  expected<void> add_array(std::span<const value_view> items, Oid array);

  int size() const noexcept { return static_cast<int>(pieces_.size()); }

  /// What libpq wants to see; valid until the next `add`.
  struct view {
    view() = default;
    explicit view(std::pmr::memory_resource* room)
      : values{room}, lengths{room}, formats{room} {}

    std::pmr::vector<const char*> values;
    std::pmr::vector<int> lengths;
    std::pmr::vector<int> formats;
  };
  view seen(std::pmr::memory_resource* room
            = std::pmr::get_default_resource()) const;

private:
  struct fragment {
    std::size_t offset = 0;
    int length = 0;
    int format = 0;
    bool is_null = false;
  };
  void end(std::size_t offset, bool is_binary);

  std::pmr::string octets_;
  std::pmr::vector<fragment> pieces_;
};

/// Appends the binary form of a value.
/// @returns false when the type has none here, or when the value does not fit
///          it.
bool append_binary(std::pmr::string& out, const value_view& v, Oid type);

/// A value as text that the server reads. Nothing for a value that text cannot
/// hold (a NUL), or that would mean something else.
std::optional<std::string> to_input_text(const value_view& v, Oid type);

/// The same for libpqxx, which sends no binary values: what has a binary form
/// is written so that it means the same. Nothing when the value does not fit
/// the column.
std::optional<std::string> to_column_text(const value_view& v, Oid type);

/// Whether values of this type can be read from the binary form.
bool reads_binary(Oid type) noexcept;

/// Adds the next value to a row.
/// @returns `errc::wrong_type` when the octets are no such value.
expected<void> add_cell(row_set::builder& out, std::string_view octets,
                        Oid type, bool is_binary);

/// `add_cell` for loops, where building an `expected` for each value costs as
/// much as decoding it. @returns false if the bytes are no value of the type.
bool try_add_cell(row_set::builder& out, std::string_view octets, Oid type,
                  bool is_binary);

/// The error for a value that `try_add_cell` has refused.
std::unexpected<failure> unreadable_cell(Oid type);

/// Every row of a result, in its order.
/// @returns `errc::wrong_type` when a value does not read.
expected<shared_rows> read_rows(const PGresult* result);

/// The number of rows that a statement inserted, updated, deleted or selected.
std::uint64_t affected_by(const PGresult* result) noexcept;

/// The server counts microseconds from 2000 on. The ends of our time are its
/// "infinity" and "-infinity".
std::int64_t to_server_time(time_point t) noexcept;
time_point from_server_time(std::int64_t micros) noexcept;

} // namespace inbox::postgres
