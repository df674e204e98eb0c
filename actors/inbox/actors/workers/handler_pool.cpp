#include "inbox/actors/workers/handler_pool.hpp"

#include "inbox/actors/sessions/dedicated_connection.hpp"
#include "inbox/values/in_words.hpp"

namespace inbox::actors {

namespace {

/// A connection that is handed over to the client library when it opens.
class client_connection final : public dedicated_connection {
public:
  explicit client_connection(const database& target)
    : connection_{target.connect()} {}

  expected<server_facts> open() override {
    auto facts = connection_->open();
    if (facts && !(client_ = connection_->serve_handlers()))
      return refuse(errc::connect, "the database has no client library");
    return facts;
  }
  bool is_lost() const noexcept override { return connection_->is_lost(); }
  bool has_ended() const noexcept override { return connection_->has_ended(); }
  void interrupt() noexcept override { connection_->interrupt(); }

  /// @pre It is open.
  handler_client& client() const noexcept { return *client_; }

private:
  std::unique_ptr<connection> connection_;
  std::unique_ptr<handler_client> client_;
};

} // namespace

handler_pool::handler_pool(caf::actor_system& system,
                           const shared_database& database, std::uint32_t size,
                           failure_sink on_death)
  : timeout_{database->statement_timeout()}, size_{size} {
  const auto connect = [database] {
    return std::make_shared<client_connection>(*database);
  };
  pool_.open(system, {.database = database,
                      .book = {.size = size, .backoff_cap = 1s},
                      .on_death = std::move(on_death),
                      .parks = true,
                      .connect = connect});
}

expected<handler_client*> handler_pool::lend(const std::stop_token& stop,
                                             const lent_client* beside) {
  using std::chrono::steady_clock;
  // Requests with this purpose wait through an outage. A refusal would release
  // the job at once, only for it to be claimed again.
  constexpr auto waits = loan_purpose::extend;
  const auto deadline = steady_clock::now() + timeout_;
  while (true) {
    auto loan = pool_.take(
      std::chrono::ceil<duration>(deadline - steady_clock::now()), waits, stop);
    if (!loan)
      return not_started(loan.error());
    auto& client = static_cast<client_connection&>(*loan->database).client();
    if (client.begin(beside)) {
      const std::lock_guard lock{mutex_};
      loans_.emplace(&client, std::move(*loan));
      return &client;
    }
    pool_.give_back(std::move(*loan), false);
  }
}

std::unexpected<failure> handler_pool::not_started(const failure& why) const {
  const auto cause = pool_.counters().outage().value_or(why);
  return refuse(errc::not_started,
                "the handler got no connection for its own queries within "
                  + in_words(timeout_) + ": "
                  + (cause.code() == errc::no_session
                       ? "other handlers held all " + std::to_string(size_)
                           + "; increase handler_pool"
                       : cause.to_string()));
}

std::optional<failure> handler_pool::take_back(handler_client& used) {
  auto fault = used.end();
  std::unique_lock lock{mutex_};
  auto loan = loans_.extract(&used);
  lock.unlock();
  pool_.give_back(std::move(loan.mapped()));
  return fault;
}

} // namespace inbox::actors
