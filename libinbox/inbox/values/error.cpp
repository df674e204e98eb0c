#include "inbox/values/error.hpp"

#include <ostream>
#include <utility>

namespace inbox {

std::string_view to_string(errc code) noexcept {
  switch (code) {
    case errc::invalid_description: return "invalid_description";
    case errc::invalid_setting: return "invalid_setting";
    case errc::invalid_config: return "invalid_config";
    case errc::unknown_queue: return "unknown_queue";
    case errc::no_route: return "no_route";
    case errc::declaration: return "declaration";
    case errc::form_mismatch: return "form_mismatch";
    case errc::unsupported_form: return "unsupported_form";
    case errc::unsupported_opening: return "unsupported_opening";
    case errc::unsupported_fifo: return "unsupported_fifo";
    case errc::lease_on_database_clock: return "lease_on_database_clock";
    case errc::missing_role: return "missing_role";
    case errc::identifier_too_long: return "identifier_too_long";
    case errc::unknown_database: return "unknown_database";
    case errc::connect: return "connect";
    case errc::login_refused: return "login_refused";
    case errc::server_too_old: return "server_too_old";
    case errc::schema: return "schema";
    case errc::already_subscribed: return "already_subscribed";
    case errc::clock_skew: return "clock_skew";
    case errc::statement: return "statement";
    case errc::constraint: return "constraint";
    case errc::conflict: return "conflict";
    case errc::busy: return "busy";
    case errc::full: return "full";
    case errc::read_only: return "read_only";
    case errc::timed_out: return "timed_out";
    case errc::connection_lost: return "connection_lost";
    case errc::outcome_unknown: return "outcome_unknown";
    case errc::no_session: return "no_session";
    case errc::too_large: return "too_large";
    case errc::not_recorded: return "not_recorded";
    case errc::would_block_itself: return "would_block_itself";
    case errc::null_in_role: return "null_in_role";
    case errc::wrong_type: return "wrong_type";
    case errc::undecodable: return "undecodable";
    case errc::handler_failed: return "handler_failed";
    case errc::not_started: return "not_started";
    case errc::interrupted: return "interrupted";
    case errc::lease_lost: return "lease_lost";
    case errc::closed: return "closed";
    case errc::internal: return "internal";
    case errc::no_receiver: return "no_receiver";
    case errc::no_such_job: return "no_such_job";
    case errc::job_failed: return "job_failed";
    case errc::overloaded: return "overloaded";
    case errc::gave_up: return "gave_up";
    case errc::refused: return "refused";
  }
  return "unknown";
}

std::string_view to_string(request_fate fate) noexcept {
  switch (fate) {
    case request_fate::not_sent: return "not_sent";
    case request_fate::may_have_run: return "may_have_run";
    case request_fate::ended: return "ended";
  }
  return "unknown";
}

bool detail::remote_exception::is(const std::type_info& type) const noexcept {
  const std::string_view name = type.name();
  for (auto at = types.find(name); at != std::string::npos;
       at = types.find(name, at + 1))
    if (at > 0 && types[at - 1] == ' ' && types[at + name.size()] == ' ')
      return true;
  return false;
}

namespace {

request_fate usual_fate(errc code) {
  switch (code) {
    case errc::timed_out:
    case errc::outcome_unknown:
    case errc::internal: return request_fate::may_have_run;
    case errc::constraint:
    case errc::undecodable:
    case errc::handler_failed:
    case errc::job_failed:
    case errc::gave_up:
    case errc::refused: return request_fate::ended;
    default: // The code of a later release tells nothing.
      return code > errc::refused ? request_fate::may_have_run
                                  : request_fate::not_sent;
  }
}

void fill(std::string& part, std::string_view value) {
  if (part.empty())
    part = value;
}

} // namespace

failure::failure(errc code, std::string message)
  : code_{code}, fate_{usual_fate(code)}, message_{std::move(message)} {}

std::string_view failure::refusal_code() const noexcept {
  return code_ == errc::refused ? std::string_view{native_} : "";
}

request_fate failure::fate() const noexcept {
  return fate_;
}

failure&& failure::with_fate(request_fate fate) && {
  fate_ = fate;
  return std::move(*this);
}

failure&& failure::in_subscription(std::string_view name) && {
  fill(subscription_, name);
  return std::move(*this);
}

failure&& failure::on_table(std::string_view qualified) && {
  fill(table_, qualified);
  return std::move(*this);
}

failure&& failure::at(std::string_view statement_or_event) && {
  fill(statement_, statement_or_event);
  return std::move(*this);
}

failure&& failure::with_native(std::string_view code) && {
  fill(native_, code);
  return std::move(*this);
}

failure&& failure::caused_by(std::exception_ptr thrown) && {
  if (!cause_)
    cause_ = std::move(thrown);
  return std::move(*this);
}

bool failure::is_retryable() const noexcept {
  switch (code_) {
    case errc::connect:
    case errc::conflict:
    case errc::busy:
    case errc::full:
    case errc::read_only:
    case errc::timed_out:
    case errc::connection_lost:
    case errc::overloaded:
    case errc::no_session: return true;
    default: return false;
  }
}

bool failure::is_refusal() const noexcept {
  switch (code_) {
    case errc::schema:
    case errc::statement:
    case errc::constraint:
    case errc::too_large:
    case errc::wrong_type:
    case errc::missing_role: return true;
    default: return false;
  }
}

bool failure::is_session_lost() const noexcept {
  switch (code_) {
    case errc::connect:
    case errc::login_refused:
    case errc::read_only: // a demoted node: reconnect to find the new primary
    case errc::timed_out: // the session is broken off to end the statement
    case errc::connection_lost:
    case errc::outcome_unknown: return true;
    default: return false;
  }
}

bool failure::is_outcome_unknown() const noexcept {
  return code_ == errc::outcome_unknown;
}

std::string failure::to_string() const {
  std::string text;
  const auto part = [&text](std::string_view label, const std::string& value) {
    if (!value.empty())
      text.append(label).append(value).append(": ");
  };
  part("", subscription_);
  part("table ", table_);
  part("", statement_);
  text += message_;
  if (!native_.empty())
    text.append(" (").append(native_).append(")");
  return text;
}

/// inbox_replies stores it after "refused:", in 32 characters.
std::unexpected<failure> refuse(std::string_view code, std::string message) {
  constexpr std::size_t longest = 24;
  constexpr std::string_view allowed = "abcdefghijklmnopqrstuvwxyz0123456789"
                                       "ABCDEFGHIJKLMNOPQRSTUVWXYZ_-.";
  if (code.empty() || code.size() > longest
      || code.find_first_not_of(allowed) != std::string_view::npos)
    return refuse(errc::invalid_setting,
                  "a refusal's code has 1 to 24 ASCII letters, digits, \"_\", "
                  "\"-\" or \".\"; the refusal was: "
                    + message);
  return std::unexpected(
    failure{errc::refused, std::move(message)}.with_native(code));
}

std::ostream& operator<<(std::ostream& out, const failure& what) {
  return out << what.to_string();
}

} // namespace inbox
