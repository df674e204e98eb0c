#pragma once

#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "inbox/postgres/link.hpp"
#include "inbox/postgres/wire.hpp"

namespace inbox::postgres {

/// A statement as the server has prepared it for one session.
struct prepared {
  std::string name;            ///< empty when its text is sent each time
  std::vector<Oid> parameters; ///< with its base type in place of a domain
  std::vector<Oid> results;
  std::vector<std::string> columns; ///< the names of the results
  /// What the results' types are given in brackets: 3 for `timestamptz(3)`, and
  /// -1 for nothing.
  std::vector<int> modifiers;
  /// Whether the results are asked for in the binary form, which takes that
  /// each of their types can be read from it.
  bool is_binary = true;
  /// When `connection::execute` describes it again.
  deadline expiry = deadline::max();
  /// The server has returned other types than it described; `find` ignores it.
  mutable bool is_outdated = false;
  /// Whether its types have been compared with the roles of their columns.
  mutable bool is_checked = false;
};

/// The statements one session has prepared, by their text.
class prepared_statements {
public:
  /// Why a text was refused, and the position of that text.
  struct refusal {
    std::size_t which;
    failure why;
  };

  /// Preparing a statement takes its tables' locks, so it keeps to
  /// `lock_limit` too. See `session::lock_limit`.
  prepared_statements(link& on, const std::string& lock_limit)
    : link_{on}, lock_limit_{lock_limit} {}

  /// From now on statements have no names at the server. It only describes
  /// them, since another of its sessions may run the next transaction.
  void go_unnamed() noexcept { is_named_ = false; }
  bool is_named() const noexcept { return is_named_; }

  /// Prepares those that are not prepared yet, in one round trip.
  /// @returns the first refusal; the others are prepared all the same.
  std::optional<refusal> prepare(std::span<const std::string_view> texts,
                                 deadline until);

  /// Null when the text is not prepared. Valid until `release_forgotten` or
  /// `forget_all`.
  const prepared* find(std::string_view text) const;

  /// Lets a text be prepared again.
  void forget(std::string_view text);

  /// Lets every text be prepared again. A schema change that made one statement
  /// stale has outdated the parameter types of others too.
  void forget_outdated();

  /// Frees forgotten statements on the server, unless a transaction is open.
  void release_forgotten(deadline until);

  std::size_t size() const noexcept { return by_text_.size(); }
  /// To be called when the server has dropped all of them.
  void forget_all() noexcept {
    by_text_.clear();
    forgotten_.clear();
  }

private:
  using named_texts = std::vector<std::pair<std::size_t, std::string>>;
  using statement_map = std::map<std::string, prepared, std::less<>>;

  std::optional<refusal> describe(std::span<const std::string_view> texts,
                                  named_texts sent, deadline until);
  expected<void> send(std::string_view text, const std::string& name,
                      bool is_limited);
  expected<prepared> receive(deadline until, bool is_limited);
  expected<void> keep(std::string_view text, prepared described,
                      deadline until);

  link& link_;
  const std::string& lock_limit_;
  bool is_named_ = true;
  bool has_outdated_plans_ = false;
  std::uint64_t names_ = 0;
  statement_map by_text_;
  /// Steps of the current round trip may still point to these.
  std::vector<statement_map::node_type> forgotten_;
};

/// Marks a statement as outdated if a result has other types. The server checks
/// that itself only for statements with a name.
void compare_result_types(const prepared& how, const PGresult* result);

/// Sends a statement with its values, by its name or else by its text.
/// @returns whether libpq took it.
bool send_known(
  PGconn* on, std::string_view text, const prepared& how, const arguments& with,
  std::pmr::memory_resource* room = std::pmr::get_default_resource());

} // namespace inbox::postgres
