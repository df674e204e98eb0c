#include "inbox/statements/keyed_insertion.hpp"

#include <charconv>

#include "inbox/statements/writer.hpp"
#include "inbox/values/request_key.hpp"
#include "inbox/values/stable_hash.hpp"

namespace inbox {

namespace {

using job_ids = std::vector<row_id>;

/// `[ID,FATE]`, which is JSON like every other reply.
std::string to_stored_job(const row_id& job) {
  return "[" + job.view().to_display() + ","
         + std::to_string(static_cast<int>(job.became)) + "]";
}

/// A front node repeats a request unknown to its caller, who therefore gets
/// what the first one has returned.
row_id from_stored_job(std::string_view stored, std::string_view key) {
  std::int64_t id = 0;
  std::from_chars(stored.data() + 1, stored.data() + stored.size(), id);
  if (!is_node_key(key) || stored.ends_with(",2]"))
    return {id, row_id::fate::kept};
  return {id, stored.ends_with(",1]") ? row_id::fate::replaced
                                      : row_id::fate::added};
}

class keyed_addition {
public:
  keyed_addition(const insertion& rows, const statement_runner& runner)
    : rows_{rows}, runner_{runner}, keyed_{*rows.keyed} {}

  /// Storing the keys first waits for a concurrent request with one of them.
  expected<job_ids> run() const {
    const auto known = store(keyed_.keys, {}).and_then([this] {
      return find(keyed_.keys);
    });
    if (!known)
      return tl::make_unexpected(known.error());
    if (known->empty())
      return add(rows_, keyed_.keys);
    job_ids ids;
    for (std::size_t at = 0; at < keyed_.keys.size(); ++at) {
      auto id = find_or_add(at);
      if (!id)
        return id;
      ids.push_back(std::move(id->front()));
    }
    return ids;
  }

private:
  using key_span = std::span<const std::string>;

  expected<job_ids> find_or_add(std::size_t at) const {
    const key_span key{&keyed_.keys[at], 1};
    return find(key).and_then([&](const auto& known) -> expected<job_ids> {
      if (!known.empty())
        return job_ids{from_stored_job(
          known.front().view().as_octets().value_or("["), key.front())};
      const auto width = rows_.values.size() / rows_.rows;
      const auto values = std::span{rows_.values}.subspan(at * width, width);
      return add({.insert = keyed_.insert_one,
                  .values = {values.begin(), values.end()},
                  .unique = rows_.unique,
                  .now = rows_.now,
                  .debounce = rows_.debounce},
                 key);
    });
  }

  expected<job_ids> add(insertion rows, key_span keys) const {
    for (const auto& key : keys)
      if (auto valid = check_key_age(key); !valid)
        return tl::make_unexpected(valid.error());
    rows.keyed = nullptr;
    return inbox::run(rows, runner_).and_then([&](job_ids ids) {
      return store(keys, ids).map([&ids] { return std::move(ids); });
    });
  }

  /// A key keeps the job that it has. @param ids one for each key, or none.
  expected<void> store(key_span keys, std::span<const row_id> ids) const {
    text out{keyed_};
    // The comment tells a driver that this INSERT returns no ids.
    out.sql.text("/* request keys */ INSERT INTO ").name(replies());
    out.sql.text(" (request_key, actor_key, job_table, reply, expires_at, "
                 "nonce) VALUES ");
    for (std::size_t at = 0; at < keys.size(); ++at) {
      const auto expiry = rows_.now + window_of_key(keys[at]);
      out.bind(at == 0 ? "(" : "), (", keys[at]);
      out.bind(", ", scope());
      out.bind(", ", keyed_.jobs.name());
      out.bind(", ", ids.empty() ? value{} : value{to_stored_job(ids[at])});
      out.bind(", ", std::int64_t{expiry.time_since_epoch().count()});
      out.bind(", ", nonce(keys[at]));
    }
    out.sql.text(
      out.sql.traits().has_on_duplicate_key
        ? ") ON DUPLICATE KEY UPDATE reply = COALESCE(reply, VALUES(reply))"
        : ") ON CONFLICT (request_key, actor_key, job_table) DO UPDATE SET "
          "reply = COALESCE(inbox_replies.reply, excluded.reply)");
    return send(out).map([](const auto&) {});
  }

  /// The lock makes MySQL read past the transaction's snapshot.
  expected<std::vector<value>> find(key_span keys) const {
    text out{keyed_};
    out.sql.text("SELECT reply FROM ").name(replies());
    out.bind(" WHERE reply IS NOT NULL AND actor_key = ", scope());
    out.bind(" AND job_table = ", keyed_.jobs.name());
    for (const auto& key : keys)
      out.bind(&key == keys.data() ? " AND request_key IN (" : ", ", key);
    out.sql.text(")").text(out.sql.traits().row_lock);
    return send(out);
  }

  /// A statement whose values have the types of columns of the jobs' table.
  struct text {
    const insertion_keys& keyed;
    sql::writer sql{*keyed.sql};
    std::vector<value> values{};

    void bind(std::string_view before, value next) {
      const bool is_integer = next.view().as_integer().has_value();
      sql.text(before).bind(placeholder{
        .what = placeholder::meaning::value,
        .column = is_integer ? keyed.integer_column : keyed.text_column});
      values.push_back(std::move(next));
    }
  };

  expected<std::vector<value>> send(text& out) const {
    return runner_(std::make_shared<const statement>(out.sql.finish()),
                   out.values);
  }

  [[nodiscard]] table_name replies() const {
    return *table_name::make(keyed_.jobs.schema(), "inbox_replies");
  }

  [[nodiscard]] std::string scope() const {
    return std::string{job_key_scope} + keyed_.group;
  }

  [[nodiscard]] std::int64_t nonce(std::string_view key) const {
    stable_hash hash;
    hash.add_field(keyed_.jobs.name()).add_field(keyed_.group).add_field(key);
    return static_cast<std::int64_t>(hash.number() >> 1U);
  }

  const insertion& rows_;
  const statement_runner& runner_;
  const insertion_keys& keyed_;
};

} // namespace

expected<std::vector<row_id>> add_once(const insertion& rows,
                                       const statement_runner& runner) {
  return keyed_addition{rows, runner}.run();
}

} // namespace inbox
