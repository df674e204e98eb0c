#include "inbox/monitor/looks/look_loop.hpp"

namespace inbox::actors {

namespace {

constexpr duration reconnect_after = 2s;

} // namespace

look_loop::look_loop(connection_source source, std::vector<look> looks,
                     sink on_gone, duration after)
  : looks_{looks.begin(), looks.end()},
    on_gone_{std::move(on_gone)},
    pool_{std::move(source.borrowed)} {
  if (!pool_)
    open_own_pool(source);
  const auto job = [this](connection* database, const failure* why) {
    if (database)
      return run_next(*database);
    on_gone_(*why);
    return reconnect_after;
  };
  timer_.emplace(system_.get(), periodic_job::settings{.name = "table count",
                                                       .pool = pool_,
                                                       .job = job,
                                                       .first_delay = after,
                                                       .on_death = on_gone_});
}

look_loop::~look_loop() {
  timer_.reset();
  own_pool_->close();
}

void look_loop::add(look next) {
  looks_.push_back(std::move(next));
  budget_.add();
}

void look_loop::open_own_pool(const connection_source& source) {
  own_pool_->open(
    system_.get(),
    {.database = source.database,
     .book = {.size = source.size, .backoff_cap = 1s, .needed = 0},
     .on_death = on_gone_});
  pool_ = [pool = own_pool_] { return pool; };
}

duration look_loop::run_next(connection& database) {
  using std::chrono::steady_clock;
  const auto which = budget_.next();
  if (budget_.due(which) <= steady_clock::now()) {
    meter_.start(database);
    const auto went = looks_[which](database);
    const auto ended = steady_clock::now();
    const auto begun = ended - meter_.cost();
    went ? budget_.end(which, begun, ended) : budget_.fail(which, begun, ended);
  }
  return std::chrono::ceil<duration>(budget_.due(budget_.next())
                                     - steady_clock::now());
}

expected<std::shared_ptr<connection>>
look_loop::borrow(duration at_most) const {
  const auto pool = pool_();
  if (!pool)
    return refuse(errc::closed, "the service is not running");
  return pool->take(at_most).transform([&pool](connection_loan loan) {
    auto* database = loan.database.get();
    return std::shared_ptr<connection>{
      database, [pool, loan = std::move(loan)](connection*) mutable {
        // Also a lost connection goes back as usable. The pool then replaces it
        // without a backoff, during which it would refuse the next request.
        pool->give_back(std::move(loan));
      }};
  });
}

} // namespace inbox::actors
