#include "inbox/actors/sessions/session_pool.hpp"

#include <map>

#include "inbox/actors/random.hpp"
#include "inbox/store/notify/server_room.hpp"

namespace inbox::actors {

namespace {

class session_pool_state {
public:
  using interface_type = session_pool;
  static inline const char* name = "inbox.session_pool";

  explicit session_pool_state(session_pool::pointer self) : self_{self} {}

  session_pool::behavior_type start(session_pool_settings settings) {
    settings_ = std::move(settings);
    book_.emplace(settings_.book);
    slots_.resize(settings_.book.size);
    return {
      [this](const borrow& b) { on_borrow(b); },
      [this](const withdraw& w) { on_withdraw(w); },
      [this](end_loan g) { on_end_loan(g); },
      [this](const do_job& j) { on_job(j); },
      [this](const session_opened& s) { on_opened(s); },
      [this](pool_tick) { on_tick(); },
      [this](close_pool) { close(); },
    };
  }

private:
  /// One place in the pool and the session in it.
  struct slot {
    session actor;
    std::shared_ptr<connection> on;
  };

  /// A request that waits for its session, or a loan under way.
  struct request {
    std::uint64_t ticket = 0;
    borrower asks;
    do_job work; ///< in place of a borrower
    std::optional<std::uint32_t> slot;
  };

  void on_borrow(const borrow& b) {
    requests_[book_->ask(b.purpose)] = {b.ticket, b.asks, {}, {}};
    follow();
  }

  void on_job(const do_job& j) {
    requests_[book_->ask(j.purpose)] = {0, {}, j, {}};
    follow();
  }

  void on_withdraw(const withdraw& w) {
    for (const auto& [loan, r] : requests_)
      if (r.ticket == w.ticket && r.asks == w.asks && !r.slot) {
        if (book_->withdraw(loan))
          refuse_request(loan, failure{errc::closed, "the request was "
                                                     "withdrawn"});
        return;
      }
  }

  void on_end_loan(end_loan g) {
    take_back(g);
    follow();
  }

  void take_back(end_loan g) {
    const auto found = requests_.find(g.loan);
    if (found == requests_.end() || !found->second.slot)
      return;
    const auto at = *found->second.slot;
    requests_.erase(found);
    if (!g.usable)
      lose(at);
    book_->end_loan(g.loan, g.usable, steady_now(self_), random_part());
  }

  void on_opened(const session_opened& s) {
    if (s.facts) {
      ++settings_.counters->open;
      tell_recovery();
      settings_.counters->note(s.facts->notes);
      book_->on_opened(s.slot);
      room().on_opened();
    } else {
      tell_outage(s.facts.error());
      drop(s.slot);
      book_->on_lost(s.slot, steady_now(self_), random_part());
      if (book_->is_short() && s.facts.error().code() == errc::connect)
        room().on_refused(s.facts.error(), steady_now(self_));
    }
    follow();
  }

  store::server_room& room() const {
    return store::server_room::of(settings_.database->description());
  }

  parked_connections& parking() const { return *settings_.counters->parking; }

  /// @returns why an optional pool has to do without connections.
  expected<void> check_shortage() const {
    return settings_.book.needed > 0
             ? expected<void>{}
             : room().check_connections(steady_now(self_));
  }

  void on_tick() {
    ticking_ = false;
    follow();
  }

  /// Does what the book says. Refuses afterwards, so that the request that
  /// comes once a backoff has passed opens a session instead.
  void follow() {
    if (settings_.parks)
      for (const auto loan : parking().recall(book_->waiting()))
        take_back({loan, true});
    using kind = session_book::step::kind;
    const auto ended = [this](std::uint32_t at) {
      return slots_[at].on->has_ended() || !check_shortage();
    };
    for (const auto& step : book_->next(steady_now(self_), ended))
      switch (step.what) {
        case kind::lend: lend(step.loan, step.slot); break;
        case kind::open: open(step.slot); break;
        case kind::drop: lose(step.slot); break;
      }
    for (const auto loan : book_->take_refused())
      refuse_request(
        loan, settings_.counters->outage().value_or(failure{
                errc::connection_lost, "the database connections were lost"}));
    *waiting_ = book_->waiting();
    if (settings_.parks)
      parking().update(*waiting_ > 0, book_->busy() == slots_.size());
    settings_.counters->busy = book_->busy();
    arm();
  }

  void lend(loan_number loan, std::uint32_t at) {
    auto& r = requests_[loan];
    r.slot = at;
    auto work = std::exchange(r.work, {});
    if (!work.job)
      tell(self_, r.asks,
           lent{r.ticket, loan, slots_[at].actor, slots_[at].on, waiting_,
                settings_.watches});
    else if (!work.lend_to)
      tell(self_, slots_[at].actor,
           run_job{loan, std::move(work.job), work.is_paced});
    else if (!work.lend_to({loan, slots_[at].on}))
      tell(self_, session_pool{self_}, end_loan{loan, true});
  }

  void open(std::uint32_t at) {
    auto& s = slots_[at];
    if (const auto spare = check_shortage(); !spare)
      return tell(self_, session_pool{self_},
                  session_opened{at, std::unexpected(spare.error())});
    s.on = settings_.connect ? settings_.connect()
                             : settings_.database->connect();
    const session_place place{
      at, caf::actor_cast<session_owner>(self_), settings_.counters->live,
      settings_.parks ? settings_.counters->parking : nullptr,
      settings_.watches};
    s.actor = settings_.make_session
                ? settings_.make_session(place, s.on)
                : spawn_session(self_->system(), place, s.on, settings_.clock);
    monitor_actor(s.actor, "connection", settings_.on_death);
    tell(self_, s.actor, open_session{});
  }

  void lose(std::uint32_t at) {
    ++settings_.counters->lost;
    --settings_.counters->open;
    drop(at);
  }

  /// Ends the session of a place; another may be opened there. Lets go of the
  /// connection first: it has to close on its session's thread, before that
  /// session counts as ended.
  void drop(std::uint32_t at) {
    auto& s = slots_[at];
    s.on.reset();
    if (const auto ended = std::exchange(s.actor, nullptr))
      tell(self_, ended, close_session{});
  }

  void refuse_request(loan_number loan, const failure& why) {
    auto node = requests_.extract(loan);
    if (node.empty())
      return;
    if (node.mapped().work.job)
      node.mapped().work.job(nullptr, &why);
    else
      tell(self_, node.mapped().asks, not_lent{node.mapped().ticket, why});
  }

  void arm() {
    const auto due = book_->next_due();
    if (!due || ticking_)
      return;
    ticking_ = true;
    const auto wait = *due - steady_now(self_);
    tell_after(
      self_, session_pool{self_},
      std::max(std::chrono::duration_cast<duration>(wait), duration{1ms}),
      pool_tick{});
  }

  /// One line for each outage, one when it is over.
  void tell_outage(const failure& why) {
    if (!settings_.counters->outage() && settings_.log)
      settings_.log({log_level::error,
                     "no connection to the database; trying again",
                     {{"error", why.to_string()}}});
    settings_.counters->set_outage(why);
  }

  void tell_recovery() {
    if (settings_.counters->outage() && settings_.log)
      settings_.log({log_level::info,
                     "the database is reachable again",
                     {{"database", settings_.database->description()}}});
    settings_.counters->set_outage(std::nullopt);
  }

  void close() {
    const failure why{errc::closed, "the service has stopped"};
    std::erase_if(requests_,
                  [](const auto& r) { return r.second.slot.has_value(); });
    while (!requests_.empty())
      refuse_request(requests_.begin()->first, why);
    for (std::uint32_t at = 0; at < slots_.size(); ++at)
      if (slots_[at].actor) {
        // Cuts short a loan or an opening that is under way.
        slots_[at].on->interrupt();
        drop(at);
      }
    settings_.counters->open = 0;
    settings_.counters->busy = 0;
    self_->quit();
  }

  session_pool::pointer self_;
  session_pool_settings settings_;
  std::optional<session_book> book_;
  std::shared_ptr<std::atomic<std::uint32_t>> waiting_
    = std::make_shared<std::atomic<std::uint32_t>>(0);
  std::vector<slot> slots_;
  std::map<loan_number, request> requests_;
  bool ticking_ = false;
};

} // namespace

session_pool spawn_session_pool(caf::actor_system& sys,
                                session_pool_settings settings) {
  return spawn_state<session_pool_state>(sys, std::move(settings));
}

} // namespace inbox::actors
