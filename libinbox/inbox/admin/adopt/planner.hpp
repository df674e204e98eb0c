#pragma once

#include <functional>

#include "inbox/admin/adopt/plan.hpp"
#include "inbox/admin/adopt/vocabulary.hpp"
#include "inbox/admin/adopt/wording.hpp"
#include "inbox/admin/doctor/table_risks.hpp"
#include "inbox/values/text/numbers.hpp"

namespace inbox::adopt {

/// What `--ignore` takes for all of them, since their names may be generated.
inline constexpr const char* all_unique_indexes = "unique-indexes";

/// Builds one plan. The user's choices come first; the remaining roles are
/// guessed, and a guess that could run or delete the wrong rows becomes a
/// question.
class planner {
public:
  planner(const table_survey& survey, std::span<const choice> choices)
    : survey_(survey), choices_(choices), plan_{.table = survey.name} {}

  expected<plan> run() &&;

private:
  using column_test = std::function<bool(const column_survey&)>;

  // planner.cpp
  expected<void> check_choices() const;
  expected<void> assign_chosen_roles();
  const choice* chosen(choice::kind what, std::string_view name) const;
  bool has_choice(choice::kind what) const;
  /// Whether the role is still to be guessed.
  bool is_open(column_role role) const;
  const column_survey* column(std::string_view name) const;
  /// The existing column that plays the role.
  const column_survey* column(column_role role) const;
  /// Whether the column has no role, and the user has not ruled it out.
  bool is_free(const column_survey& candidate) const;
  /// The free columns with one of these names, in the order of the list.
  std::vector<const column_survey*> free_columns(std::string_view names) const;
  void assign(const column_survey& existing, column_role role);
  void add_column(column_role role);
  void ask(std::string text, std::vector<answer> answers);

  // roles.cpp
  expected<void> choose_id();
  void guess(column_role role, std::string_view names,
             const column_test& test = {});
  void guess_plain_roles();
  void choose_due_time();
  void choose_attempts();
  void choose_own_limit();
  void review_future_times();
  void review_unique_indexes();
  void add_missing_columns();
  void review_end_times();
  void check_indexable();
  void choose_handler_input();

  // statuses.cpp
  void choose_status_column();
  expected<void> choose_statuses();
  expected<void> apply_chosen_statuses(const column_survey& status);
  void guess_statuses(const column_survey& status);
  void ask_for_state(const column_survey& status, std::size_t state);
  void fill_unused_states(const column_survey& status);
  expected<void> review_other_statuses(const column_survey& status);
  std::vector<std::string> open_statuses(const column_survey& status) const;

  // queues.cpp
  void choose_group_column();
  expected<void> choose_queues();
  void ask_for_queues(const column_survey& group);

  // markers.cpp
  void find_markers();
  void find_lock_marker();
  void find_status_markers();
  void add_marker(const column_survey& source, bool always_ask);
  void review_finished_jobs();
  void review_referring_tables();

  const table_survey& survey_;
  std::span<const choice> choices_;
  plan plan_;
  bool is_status_undecided_ = false;
};

/// The type of the column's values. Where times are stored as text or as
/// numbers, the sampled values decide.
column_type type_for(const column_survey& column, column_role role);

/// Whether the column's type suits the role.
bool suits(const column_survey& column, column_role role);

/// Lists the column's values for a message: `"new" (3 rows), "old" (1 row)`.
std::string list_values(const column_survey& column);

inline std::optional<std::int64_t> to_integer(std::string_view text) {
  return parse_number<std::int64_t>(text);
}

inline auto bad_choice(std::initializer_list<std::string_view> message) {
  return refuse(errc::invalid_setting, concat(message));
}

} // namespace inbox::adopt
