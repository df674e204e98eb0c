#include "adopt/adopt.hpp"

#include <filesystem>
#include <format>

#include "inbox/any/by_url.hpp"
#include "inbox/settings.hpp"

#include "adopt/questions.hpp"
#include "adopt/report.hpp"
#include "config_file.hpp"

namespace inboxctl {

namespace {

using inbox::expected;
using inbox::adopt::adoption;
using inbox::adopt::migration_step;

/// Building an index takes longer than a queue's statements may.
constexpr auto migration_timeout = std::chrono::hours{1};

class adopt_command {
public:
  adopt_command(const std::string& url, const adopt_options& options,
                bool force, const surroundings& with)
    : url_(url), options_(options), force_(force), with_(with) {}

  expected<exit_code> run() {
    const auto choices = choices_of(options_);
    if (!choices)
      return std::unexpected{choices.error()};
    const auto found = find_pool_settings(url_, file(), force_);
    if (!found)
      return std::unexpected{found.error()};
    settings_ = *found;
    return open_table({}).and_then([&](adoption table) {
      return plan_with_user(table, *choices, with_)
        .and_then([&](inbox::adopt::plan proposed) -> expected<exit_code> {
          if (proposed.questions.empty())
            return carry_out(table, {.proposed = std::move(proposed)});
          print_questions(proposed, with_);
          return exit_code::refused;
        });
    });
  }

private:
  using file_state = adoption_report::file_state;

  expected<adoption> open_table(inbox::session_settings bounds) const {
    auto settings = settings_;
    settings.sessions = bounds;
    return inbox::table_name::parse(*options_.table).and_then([&](auto name) {
      return adoption::open(inbox::any::pool(url_, settings), name);
    });
  }

  /// Everything that can refuse the configuration comes before the migration.
  expected<exit_code> carry_out(adoption& table, adoption_report report) {
    return table.migration(report.proposed)
      .and_then([&](std::vector<migration_step> steps) {
        report.migration = std::move(steps);
        return options_.cpp ? expected<void>{} : prepare_file(report);
      })
      .and_then([&] { return apply(report); })
      .and_then([&] { return write_file(report); })
      .transform([&] {
        print_adoption(report, with_);
        return exit_code::success;
      });
  }

  expected<void> prepare_file(adoption_report& report) {
    const auto sections = to_configuration(report.proposed);
    if (!sections)
      return std::unexpected{sections.error()};
    text_ = database_section(url_, settings_) + *sections;
    const auto wanted = inbox::parse_configuration(text_, file(), variables());
    if (!wanted)
      return std::unexpected{wanted.error()};
    std::error_code unreadable;
    const bool is_kept = !force_ && std::filesystem::exists(file(), unreadable);
    if (is_kept && !is_configured(*wanted))
      return refuse_existing_file();
    report.url_is_stored = is_storable_url(url_);
    report.file = is_kept                          ? file_state::kept
                  : would_serve_wrong_jobs(report) ? file_state::deferred
                                                   : file_state::written;
    return {};
  }

  /// A missing column keeps a service from starting; a missing update does not.
  bool would_serve_wrong_jobs(const adoption_report& report) const {
    const auto has = [&](migration_step::kind what) {
      return std::ranges::count(report.migration, what, &migration_step::what)
             > 0;
    };
    return !options_.apply && has(migration_step::kind::update_rows)
           && !has(migration_step::kind::add_column);
  }

  /// Whether the file describes the same queues, whatever else was added to it.
  bool is_configured(const inbox::configuration& wanted) const {
    const auto existing = inbox::read_configuration(file(), variables());
    return existing && existing->database.url == url_
           && std::ranges::all_of(wanted.queues, [&](const auto& settings) {
                const auto* found = existing->find(settings.queue.name);
                return found
                       && found->queue.description
                            == settings.queue.description;
              });
  }

  expected<void> apply(adoption_report& report) const {
    if (!options_.apply || report.migration.empty())
      return {};
    return open_table({.statement_timeout = migration_timeout})
      .and_then([&](adoption table) { return table.apply(report.migration); })
      .transform([&] { report.applied = true; });
  }

  expected<void> write_file(const adoption_report& report) const {
    if (report.file != file_state::written)
      return {};
    return write_config(file(), text_, force_).and_then([this](bool written) {
      return written ? expected<void>{} : refuse_existing_file();
    });
  }

  expected<void> refuse_existing_file() const {
    return inbox::refuse(
      inbox::errc::invalid_config,
      std::format("{} exists with other settings and was left unchanged; "
                  "choose another file with --config, or replace it with "
                  "--force",
                  file()));
  }

  inbox::environment_lookup variables() const {
    return [this](const std::string& name) -> std::optional<std::string> {
      return name == url_variable
               ? url_
               : inbox::process_environment(name).value_or(name);
    };
  }

  const std::string& file() const { return with_.options.config; }

  const std::string& url_;
  const adopt_options& options_;
  bool force_;
  const surroundings& with_;
  inbox::any::pool_settings settings_;
  std::string text_; ///< Of the configuration file.
};

} // namespace

expected<exit_code> adopt_table(const std::string& url,
                                const adopt_options& options, bool force,
                                const surroundings& with) {
  if (with.options.url)
    return inbox::refuse(inbox::errc::invalid_setting,
                         "init takes the URL as its argument; leave --db out");
  return adopt_command{url, options, force, with}.run();
}

} // namespace inboxctl
