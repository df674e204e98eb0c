#pragma once

// The node without a database. It orders transfers, and keeps its own ledger of the replies.

#include <deque>
#include <iostream>
#include <random>
#include <thread>

#include "bank_handle.hpp"

using namespace std::chrono_literals;

class customer {
public:
  explicit customer(caf::actor_system& system) : self_{system} {}

  /// Request keys make it safe to call this again.
  void open_accounts(const bank_handle& bank) {
    for (const auto* name : names)
      inbox::or_exit(call(bank, name, deposit{opening_cents}, std::string{"opening"}));
  }

  /// Repeats the unanswered transfers, and orders new ones until the bank's process dies.
  void order_until_down(const bank_handle& server) {
    const auto start = [this](caf::event_based_actor* self, const bank_handle& bank) -> caf::behavior {
      inbox::actors::on_down(self, bank, [self](const caf::error&) { self->quit(); });
      while (orders_.size() < answered_ + in_flight)
        add_order();
      for (auto& order : orders_)
        if (!order.reply)
          send(self, bank, order);
      return {[](caf::ok_atom) {}}; // stays alive for the down message
    };
    self_->wait_for(self_->spawn(start, server));
  }

  /// Whether the accounts match the ledger, after every transfer was sent once more.
  bool audit(const bank_handle& bank) {
    for (auto& order : orders_) {
      const auto reply = inbox::or_exit(call(bank, order.from, order.request, order.key));
      if (!order.reply)
        book(order, reply);
      if (order.reply != reply) {
        std::cout << order.key << " got two different replies\n";
        return false;
      }
    }
    std::cout << "repeated all " << orders_.size() << " transfers: the replies are the same\n";
    // A transfer's deposit may still be on its way.
    for (int tries = 0; tries < 600 && read_changes(bank) != ledger_; ++tries)
      std::this_thread::sleep_for(100ms);
    return report(read_changes(bank));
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

  void send(caf::event_based_actor* self, const bank_handle& bank, transfer_order& order) {
    const auto done = [this, self, bank, &order](std::int64_t reply) {
      book(order, reply);
      send(self, bank, add_order());
    };
    // [request]
    inbox::actors::ask(self, bank, 60s, order.from, order.request, order.key)
      .then([done](balance now) { done(now.cents); }, // it is committed
            [this, self, bank, done, &order](const caf::error& why) {
              if (inbox::to_failure(why).code() == inbox::errc::constraint)
                done(refused);
              else
                send(self, bank, order); // safe, because the request key is the same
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
  caf::expected<std::int64_t> call(const bank_handle& bank, std::string name, Request... request) {
    caf::expected<std::int64_t> reply{refused};
    inbox::actors::ask(self_.ptr(), bank, 60s, std::move(name), std::move(request)...)
      .receive([&reply](balance now) { reply = now.cents; },
               [&reply](const caf::error& why) {
                 if (inbox::to_failure(why).code() != inbox::errc::constraint)
                   reply = why;
               });
    return reply;
  }

  changes read_changes(const bank_handle& bank) {
    changes found;
    for (const auto* name : names)
      found[name] = inbox::or_exit(call(bank, name, deposit{0})) - opening_cents;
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
  std::mt19937 random_{std::random_device{}()};
  std::deque<transfer_order> orders_;
  changes ledger_;
  std::size_t answered_ = 0;
};
