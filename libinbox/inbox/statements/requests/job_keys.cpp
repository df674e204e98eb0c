#include "inbox/statements/requests/job_keys.hpp"

#include <charconv>

#include "inbox/statements/requests/request_key.hpp"
#include "inbox/values/stable_hash.hpp"

namespace inbox {

namespace {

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

} // namespace

job_keys::job_keys(const dialect& sql, table jobs, std::string_view group,
                   std::vector<std::string> keys, time_point now)
  : sql_{&sql},
    jobs_{std::move(jobs)},
    scope_{std::string{job_key_scope}.append(group)},
    keys_{std::move(keys)},
    now_{now} {}

/// Storing the keys first waits for a concurrent request with one of them.
job_keys::job_ids job_keys::add_once(const runner& run,
                                     const job_adder& add) const {
  const auto known = store(run, keys_, {}).and_then([&] {
    return find(run, keys_);
  });
  if (!known)
    return std::unexpected(known.error());
  if (known->empty())
    return add_new(run, add, 0, keys_.size());
  std::vector<row_id> ids;
  for (std::size_t at = 0; at < keys_.size(); ++at) {
    const auto id
      = find(run, {&keys_[at], 1}).and_then([&](const auto& stored) {
          if (stored.empty())
            return add_new(run, add, at, 1);
          return job_ids{std::vector{from_stored_job(
            stored.front().view().as_octets().value_or("["), keys_[at])}};
        });
    if (!id)
      return id;
    ids.push_back(id->front());
  }
  return ids;
}

job_keys::job_ids job_keys::add_new(const runner& run, const job_adder& add,
                                    std::size_t first,
                                    std::size_t count) const {
  const auto keys = key_span{keys_}.subspan(first, count);
  for (const auto& key : keys)
    if (auto valid = check_key_age(key); !valid)
      return std::unexpected(valid.error());
  return add(first, count).and_then([&](std::vector<row_id> ids) {
    return store(run, keys, ids).transform([&ids] { return std::move(ids); });
  });
}

/// @param ids one for each key, or none.
expected<void> job_keys::store(const runner& run, key_span keys,
                               std::span<const row_id> ids) const {
  const auto& name = jobs_.name().name();
  std::vector<value> values;
  for (std::size_t at = 0; at < keys.size(); ++at) {
    const auto expiry = (now_ + window_of_key(keys[at])).time_since_epoch();
    const auto nonce = stable_hash{}
                         .add_field(name)
                         .add_field(scope_)
                         .add_field(keys[at])
                         .number()
                       >> 1U;
    values.insert(values.end(),
                  {keys[at], scope_, name,
                   ids.empty() ? value{} : value{to_stored_job(ids[at])},
                   std::int64_t{expiry.count()},
                   static_cast<std::int64_t>(nonce)});
  }
  return sql_->request_keys(jobs_, keys.size())
    .and_then([&](request_key_statements texts) {
      return run(std::make_shared<const statement>(std::move(texts.store)),
                 values);
    })
    .transform([](const auto&) {});
}

expected<std::vector<value>> job_keys::find(const runner& run,
                                            key_span keys) const {
  std::vector<value> values{scope_, jobs_.name().name()};
  values.insert(values.end(), keys.begin(), keys.end());
  return sql_->request_keys(jobs_, keys.size())
    .and_then([&](request_key_statements texts) {
      return run(std::make_shared<const statement>(std::move(texts.find)),
                 values);
    });
}

} // namespace inbox
