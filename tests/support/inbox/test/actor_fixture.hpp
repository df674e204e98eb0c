#pragma once

// Accounts in several versions of their code, and the processes that serve
// them. Included after CAF_SUITE.

#include "inbox/durable.hpp"
#include "inbox/test/workflow_fixture.hpp"

namespace inbox::test::bank {

/// While it is set, a deposit with the action "flaky" throws.
inline std::atomic<bool> has_outage{false};

/// Adds to the balance, and then does what `action` names.
struct deposit {
  static constexpr std::string_view message_name = "deposit";
  int cents = 0;
  std::string action{};
  std::string table{}; ///< for an effect
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(deposit, cents, action, table)
};

/// Only the second version knows it.
struct award {
  static constexpr std::string_view message_name = "award";
  int points = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(award, points)
};

struct account {
  int cents = 0;
  std::string notes;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(account, cents, notes)

  expected<int> on(const deposit& message, effects& out);

  void on_failed(const failed_message& failed, effects& /*out*/) {
    notes += failed.key + " failed;";
  }
};

struct account_v2 : account {
  int points = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE_WITH_DEFAULT(account_v2, cents, notes, points)

  using account::on;
  int on(award message) {
    notes += "award at " + std::to_string(cents) + ";";
    return points += message.points;
  }
};

/// Cannot read a state of the first version.
struct strict_account : account_v2 {
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(strict_account, cents, notes, points)
};

using old_code = durable<account, deposit>;
using new_code = durable<account_v2, deposit, award>;
using strict_code = durable<strict_account, deposit, award>;

inline expected<int> account::on(const deposit& message, effects& out) {
  cents += message.cents;
  if (message.action == "throw" || (message.action == "flaky" && has_outage))
    throw std::runtime_error{"no luck"};
  if (message.action == "refuse")
    return refuse(errc::constraint, "not today");
  if (message.action == "enqueue")
    out.enqueue(job_queue<std::string>{"helpers", message.table}, "receipt");
  if (message.action.starts_with("pay "))
    out.send(old_code{"jobs", {.table = message.table}},
             message.action.substr(4), deposit{.cents = 1});
  if (message.action == "misspell")
    out.send("bob", award{});
  return cents;
}

/// The actors of the shop's queue "jobs", in one version of their code.
template <class Code>
Code code_of(const workflow_shop& shop, durable_options options = {}) {
  options.table = shop.table;
  return Code{"jobs", options};
}

/// A service on the shop's clock, which keeps its log.
class process {
public:
  template <class Code>
  process(const workflow_shop& shop, const Code& code,
          subscription_settings settings = {},
          const std::function<void(service&)>& prepare = {})
    : server{shop.make_pool(),
             {.log = [this](const log_entry& entry) { keep(entry); },
              .clock = [&shop] { return host_now() + shop.ahead.load(); }}} {
    if (!settings.poll_interval)
      settings.poll_interval = 50ms;
    if (settings.on_failure == subscription_settings{}.on_failure)
      settings.on_failure = retry_by(fixed{.wait = 1ms});
    if (prepare)
      prepare(server);
    unbox(server.serve(code, settings).start());
  }

  [[nodiscard]] std::ptrdiff_t count_logged(std::string_view text) const {
    const std::scoped_lock lock{mutex_};
    return std::ranges::count_if(lines_, [text](const std::string& line) {
      return line.find(text) != std::string::npos;
    });
  }

private:
  void keep(const log_entry& entry) {
    const std::scoped_lock lock{mutex_};
    lines_.push_back(to_line(entry));
  }

  mutable std::mutex mutex_;
  std::vector<std::string> lines_;

public:
  service server; ///< Last: it logs until it ends.
};

template <class Message>
expected<int> ask(workflow_shop& shop, const std::string& key,
                  const Message& message,
                  std::optional<std::string> request_key = {}) {
  return code_of<new_code>(shop).ask(shop.operators, key, message, 2min,
                                     std::move(request_key));
}

template <class Message>
void send(workflow_shop& shop, const std::string& key, const Message& message,
          std::optional<std::string> request_key = {}) {
  unbox(code_of<new_code>(shop).send(shop.operators, key, message,
                                     {.request_key = std::move(request_key)}));
}

/// Sends any JSON, as SQL or a shell can.
inline void send_json(workflow_shop& shop, const std::string& key,
                      std::string json) {
  auto message = unbox(code_of<new_code>(shop).to_message(key, award{}));
  message.json = std::move(json);
  unbox(send_signal(shop.operators, shop.queue, message));
}

inline account_v2 state_of(workflow_shop& shop, const std::string& key) {
  return unbox(code_of<new_code>(shop).state(shop.operators, key));
}

inline value id_of(workflow_shop& shop, const std::string& key) {
  return unbox(shop.operators.find_by_key(shop.queue, "jobs/" + key));
}

inline std::vector<mail_item> set_aside(workflow_shop& shop) {
  return unbox(shop.operators.mail(shop.queue, {})).messages;
}

inline void await_jobs(const workflow_shop& shop, std::int64_t count,
                       const std::string& condition) {
  CAF_REQUIRE(eventually([&] {
    return shop.db->count("SELECT count(*) FROM inbox_jobs WHERE " + condition)
           == count;
  }));
}

/// Waits until so many actors wait for other code, for that reason.
inline void await_code_waits(const workflow_shop& shop, std::int64_t count,
                             const std::string& reason) {
  await_jobs(shop, count,
             "status = 'pending' AND attempts = 0 AND last_error LIKE 'waits "
             "for other code %"
               + reason + "%'");
}

inline bool has(std::string_view text, std::string_view part) {
  return text.find(part) != std::string_view::npos;
}

} // namespace inbox::test::bank
