#pragma once

// The node without a database. It orders transfers, and keeps its own ledger of the replies.

#include <atomic>
#include <deque>
#include <iostream>
#include <random>
#include <thread>

#include "bank_handle.hpp"

using namespace std::chrono_literals;

class customer {
public:
  customer(caf::actor_system& system, bank_handle bank) : self_{system}, bank_{std::move(bank)} {}

  void open_accounts() {
    for (const auto* name : names)
      inbox::or_exit(call(name, deposit{opening_cents}, std::string{"opening"}));
  }

  /// Orders transfers until `wait` returns, and then waits for their replies.
  void order_until(const std::function<void()>& wait) {
    const auto sender = self_->spawn(
      [](caf::event_based_actor* self, customer* client) {
        for (std::size_t open = 0; open < in_flight; ++open)
          client->send(self, client->add_order());
      },
      this);
    wait();
    is_ending_ = true;
    self_->wait_for(sender);
  }

  /// Whether the accounts match the ledger, after every transfer was sent once more.
  bool audit() {
    for (const auto& order : orders_)
      if (order.reply != inbox::or_exit(call(order.from, order.request, order.key))) {
        std::cout << order.key << " got two different replies\n";
        return false;
      }
    std::cout << "repeated all " << orders_.size() << " transfers: the replies are the same\n";
    // A transfer's deposit may still be on its way.
    for (int tries = 0; tries < 600 && read_changes() != ledger_; ++tries)
      std::this_thread::sleep_for(100ms);
    return report(read_changes());
  }

private:
  static constexpr std::array names{"ada", "bob", "cy", "dan", "eve", "fay", "gus", "hal"};
  static constexpr std::int64_t opening_cents = 100'000;
  static constexpr std::int64_t refused = -1; ///< stands for "insufficient funds"
  static constexpr std::size_t in_flight = 20;

  struct transfer_order {
    std::string key;
    std::string from;
    transfer request;
    std::optional<std::int64_t> reply{};
  };
  using changes = std::map<std::string, std::int64_t>; ///< of each account, since it opened

  transfer_order& add_order() {
    const auto any_name = [this] { return names.at(random_() % names.size()); };
    const auto cents = static_cast<std::int64_t>(1 + (random_() % 20'000));
    orders_.push_back({.key = "transfer-" + std::to_string(orders_.size()),
                       .from = any_name(),
                       .request = {.to = any_name(), .cents = cents}});
    return orders_.back();
  }

  void send(caf::event_based_actor* self, transfer_order& order) {
    const auto done = [this, self, &order](std::int64_t reply) {
      book(order, reply);
      if (!is_ending_)
        send(self, add_order());
    };
    // [request]
    inbox::actors::ask(self, bank_, 60s, order.from, order.request, order.key)
      .then([done](balance now) { done(now.cents); }, // it is committed
            [this, self, done, &order](const caf::error& why) {
              if (inbox::to_failure(why).fate() == inbox::request_fate::ended)
                done(refused);
              else
                send(self, order); // safe, because the request key is the same
            });
    // [request]
  }

  void book(transfer_order& order, std::int64_t reply) {
    order.reply = reply;
    const auto cents = reply == refused ? 0 : order.request.cents;
    ledger_[order.from] -= cents;
    ledger_[order.request.to] += cents;
    if (++answered_ % 50 == 0)
      std::cout << answered_ << " transfers answered\n" << std::flush;
  }

  template <class... Request>
  caf::expected<std::int64_t> call(std::string name, Request... request) {
    caf::expected<std::int64_t> reply{refused};
    inbox::actors::ask(self_.ptr(), bank_, 60s, std::move(name), std::move(request)...)
      .receive([&reply](balance now) { reply = now.cents; },
               [&reply](const caf::error& why) {
                 if (inbox::to_failure(why).code() != inbox::errc::constraint)
                   reply = why;
               });
    return reply;
  }

  changes read_changes() {
    changes found;
    for (const auto* name : names)
      found[name] = inbox::or_exit(call(name, deposit{0})) - opening_cents;
    return found;
  }

  bool report(const changes& found) {
    std::int64_t total = 0;
    for (const auto& [name, change] : found) {
      total += opening_cents + change;
      std::cout << name << " has " << opening_cents + change << " cents; the ledger says "
                << opening_cents + ledger_[name] << '\n';
    }
    std::cout << "total: " << total << " cents; at the start: " << opening_cents * names.size()
              << '\n';
    return found == ledger_;
  }

  caf::scoped_actor self_;
  bank_handle bank_;
  std::atomic<bool> is_ending_ = false;
  std::mt19937 random_{std::random_device{}()};
  std::deque<transfer_order> orders_;
  changes ledger_;
  std::size_t answered_ = 0;
};
