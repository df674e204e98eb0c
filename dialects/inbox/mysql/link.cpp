#include "inbox/mysql/link.hpp"

#include <algorithm>
#include <ranges>

#include <cppconn/parameter_metadata.h>

#include "inbox/mysql/bind.hpp"
#include "inbox/mysql/errors.hpp"
#include "inbox/mysql/set_up.hpp"
#include "inbox/sql/answers.hpp"
#include "inbox/table/custom_text.hpp"
#include "inbox/values/in_words.hpp"

namespace inbox::mysql {

namespace {

/// How many statements a session keeps prepared. Once there are more, it begins
/// anew. The server keeps 16,382 for all of its sessions by default.
constexpr std::size_t most_prepared = 200;

failure ended(std::string what) {
  return failure{errc::connection_lost, std::move(what)};
}

answer run_text(::sql::Statement& by, std::string_view text,
                const std::optional<count_column>& counts = {}) {
  if (!by.execute(::sql::SQLString{text.data(), text.size()}))
    return {.rows = {}, .affected = by.getUpdateCount()};
  const result_ptr rows{by.getResultSet()};
  return {.rows = read_rows(*rows, counts)};
}

/// The connector's own functions for the number of rows do not work for
/// prepared statements.
answer run_prepared(::sql::PreparedStatement& of, bool has_rows,
                    const std::optional<count_column>& counts) {
  if (!has_rows)
    return {.rows = {},
            .affected = static_cast<std::uint64_t>(of.executeUpdate()),
            .changed = changed_rows(*of.getConnection())};
  const result_ptr rows{of.executeQuery()};
  return {.rows = read_rows(*rows, counts)};
}

std::vector<std::string> literals_of(std::span<const value_view> values) {
  return values | std::views::transform(literal_of)
         | std::ranges::to<std::vector>();
}

} // namespace

template <class F>
auto link::guarded(F call) -> decltype(call()) {
  enter_thread();
  begun_ = std::chrono::steady_clock::now();
  {
    const std::lock_guard lock{guard_};
    if (is_interrupted_)
      return std::unexpected(ended("the connection was interrupted"));
    is_calling_ = true;
  }
  const auto done = [this] {
    const std::lock_guard lock{guard_};
    is_calling_ = false;
  };
  try {
    auto result = call();
    done();
    return result;
  } catch (const std::exception& e) {
    done();
    return std::unexpected(caught(e));
  }
}

link::~link() {
  enter_thread();
  // Statements have to go before their session.
  prepared_.clear();
  plain_.reset();
  if (killer_.joinable())
    killer_.join();
  client_.reset();
}

failure link::caught(const std::exception& thrown) {
  auto why = to_failure(thrown, where_.password);
  bool was_interrupted = false;
  {
    const std::lock_guard lock{guard_};
    was_interrupted = is_interrupted_;
  }
  const auto took = std::chrono::steady_clock::now() - begun_;
  if (was_interrupted)
    why = ended("the connection was interrupted");
  else if (why.code() == errc::connection_lost
           && took >= read_timeout(bounds_) - 100ms)
    why = failure{errc::timed_out, "no response within "
                                     + in_words(bounds_.statement_timeout)
                                     + "; the connection was closed"};
  // A statement with a short limit of its own has given up waiting for a lock.
  else if ((why.native().ends_with("1969") || why.native().ends_with("3024"))
           && took < bounds_.statement_timeout / 2)
    why = failure{errc::busy, why.message()}.with_native(why.native());
  if (why.code() == errc::timed_out)
    kill(); // the server would work on and keep its locks
  if (why.is_session_lost())
    lose(why);
  return why;
}

void link::lose(const failure& why) {
  if (!lost_)
    lost_ = why;
  in_transaction_ = false;
  is_lost_ = true;
}

expected<void> link::usable() const {
  if (!client_)
    return std::unexpected(ended("the connection was never opened"));
  if (is_lost())
    return std::unexpected(ended("the connection was lost earlier"));
  return {};
}

expected<server> link::open(const server_rules& rules) {
  return where_.login.attempt(where_.password, [&](const std::string& current) {
    where_.password = current;
    return log_in(rules);
  });
}

expected<server> link::log_in(const server_rules& rules) {
  try {
    client_ = open_client(where_, bounds_);
    plain_.reset(client_->createStatement());
  } catch (const std::exception& e) {
    return std::unexpected(login_failure(e, where_));
  }
  auto found = set_up(*this, where_, rules).and_then([this](server peer) {
    return identify().transform([&peer] { return std::move(peer); });
  });
  if (!found) {
    auto why = found.error();
    if (why.code() == errc::timed_out)
      why = failure{
        errc::connect,
        "the server accepted the login but did not respond in time"};
    else if (why.code() == errc::connection_lost)
      why = failure{errc::connect, why.message()}.with_native(why.native());
    lose(why);
    return std::unexpected(why);
  }
  peer_ = *found;
  return found;
}

/// Takes the lock by which `kill` finds this connection. Some clusters have no
/// named locks; their connections are never killed.
expected<void> link::identify() {
  auto name = make_identity_lock();
  if (const auto locked = run("DO GET_LOCK('" + name + "', 0)"); !locked)
    return is_lost() ? std::unexpected(locked.error()) : expected<void>{};
  const std::lock_guard lock{guard_};
  identity_lock_ = std::move(name);
  return {};
}

/// Applies the lock limit, and lets a statement outside of a transaction commit
/// by itself again.
expected<void> link::take_back() {
  auto ready = usable();
  const auto set = [this](std::string_view text) {
    return guarded([&]() -> expected<void> {
      run_text(*plain_, text);
      return {};
    });
  };
  if (const auto change = lock_limit_.take_change(peer_);
      ready && !change.empty())
    ready = set(change).transform_error([this](failure why) {
      lose(why);
      return why;
    });
  if (!ready || commits_each_ || in_transaction_)
    return ready;
  commits_each_ = true;
  return set("SET autocommit = 1");
}

template <class F>
expected<answer> link::within_lock_limit(std::string_view text, F run) {
  if (auto ready = take_back(); !ready)
    return std::unexpected(ready.error());
  const auto changed = lock_limit_.without_waiting(text, peer_);
  const auto sent = changed ? std::string_view{*changed} : text;
  const auto begun = std::chrono::steady_clock::now();
  bool is_bound = false; // a statement keeps its values for another try
  for (duration wait = 250us;; wait = std::min<duration>(wait * 2, 2ms)) {
    auto done = run(sent, is_bound);
    if (!done && lock_limit_.forget_missing_index(text, done.error()))
      return within_lock_limit(text, run);
    if (done
        || std::chrono::steady_clock::now() - begun
             >= lock_limit_.patience(sent, done.error(), peer_)
        || !pause(wait))
      return done;
  }
}

expected<answer> link::run(std::string_view text) {
  return within_lock_limit(text, [this](std::string_view sent, bool) {
    return guarded(
      [&]() -> expected<answer> { return run_text(*plain_, sent); });
  });
}

expected<prepared*> link::prepare(std::string_view text) {
  if (const auto found = prepared_.find(text); found != prepared_.end())
    return &found->second;
  if (auto ready = take_back(); !ready)
    return std::unexpected(ready.error());
  if (prepared_.size() >= most_prepared)
    prepared_.clear();
  return guarded([&]() -> expected<prepared*> {
    prepared_ptr made{
      client_->prepareStatement(::sql::SQLString{text.data(), text.size()})};
    return &prepared_.emplace(text, prepared{std::move(made), text})
              .first->second;
  });
}

expected<void> link::check_values(const prepared& how,
                                  std::span<const value_view> values) const {
  if (how.placeholders != values.size())
    return refuse(errc::statement,
                  "the statement has " + std::to_string(how.placeholders)
                    + " placeholders and was given "
                    + std::to_string(values.size()) + " values");
  for (const auto& one : values)
    if (auto fits = check_size(peer_, one); !fits)
      return fits;
  return usable();
}

expected<answer> link::run(std::string_view text,
                           std::span<const value_view> values,
                           const std::optional<count_column>& counts) {
  const auto send = [&](prepared& how, std::string_view sent,
                        bool& is_bound) -> expected<answer> {
    if (how.is_sent_as_text)
      return run_text(*plain_, fill_in(sent, literals_of(values)), counts);
    if (!std::exchange(is_bound, true))
      for (unsigned n = 0; n < values.size(); ++n)
        bind_value(*how.handle, n + 1, values[n]);
    return run_prepared(*how.handle, how.gives_rows, counts);
  };
  return within_lock_limit(text, [&](std::string_view sent, bool& is_bound) {
    return prepare(sent).and_then([&](prepared* how) {
      return check_values(*how, values).and_then([&] {
        return guarded([&] { return send(*how, sent, is_bound); });
      });
    });
  });
}

void link::forget(std::string_view text) {
  prepared_.erase(
    lock_limit_.without_waiting(text, peer_).value_or(std::string{text}));
}

expected<void> link::pause(duration span) {
  std::unique_lock lock{guard_};
  if (interrupted_.wait_for(lock, span, [this] { return is_interrupted_; }))
    return std::unexpected(ended("the connection was interrupted"));
  return {};
}

void link::kill() noexcept {
  try {
    const std::lock_guard lock{guard_};
    if (!identity_lock_.empty() && !killer_.joinable())
      killer_ = std::thread{kill_session, where_, bounds_, identity_lock_};
  } catch (const std::exception&) {
    // No thread could be started. The read time-out ends the call.
  }
}

void link::interrupt() noexcept {
  bool has_call = false;
  {
    const std::lock_guard lock{guard_};
    has_call = is_calling_ && !is_interrupted_;
    is_interrupted_ = true;
  }
  interrupted_.notify_all();
  is_lost_ = true;
  if (has_call)
    kill();
}

prepared::prepared(prepared_ptr made, std::string_view text)
  : handle{std::move(made)},
    placeholders{static_cast<unsigned>(
      handle->getParameterMetaData()->getParameterCount())},
    columns{facts_of(*handle->getMetaData())},
    gives_rows{!columns.empty() || has_word(text, "returning")
               || has_word(text, "explain")},
    is_sent_as_text{
      std::ranges::count(columns, column_type::json, &column_facts::type) > 0} {
}

} // namespace inbox::mysql
