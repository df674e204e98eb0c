#include "inbox/decisions/session_book.hpp"

#include <algorithm>
#include <span>

#include "inbox/table/policy.hpp"

namespace inbox {

namespace {

constexpr std::uint32_t max_overtakes = 3;

} // namespace

session_book::session_book(settings s)
  : settings_{s}, sessions_(std::max(s.size, 1u)) {}

loan_number session_book::ask(loan_purpose purpose) {
  // The only writer has no neighbour to take the other writes on which a lease
  // depends, so busy settlers must not go before them.
  const auto rank = settings_.one_writer
                      ? std::max(purpose, loan_purpose::retry)
                      : purpose;
  const auto behind = std::ranges::find_if(
    waiting_, [rank](const request& r) { return r.purpose > rank; });
  return waiting_.insert(behind, {++loans_, purpose})->loan;
}

bool session_book::withdraw(loan_number loan) {
  return std::erase_if(waiting_,
                       [loan](const request& r) { return r.loan == loan; })
         > 0;
}

void session_book::end_loan(loan_number loan, bool usable, instant now,
                            double random) {
  for (auto& s : sessions_) {
    if (s.is != state::lent || s.loan != loan)
      continue;
    s.loan = 0;
    s.is = usable ? state::free : state::closed;
    if (!usable)
      back_off(now, random);
    else if (!s.proven)
      failures_ = 0;
    s.proven = usable;
    return;
  }
}

void session_book::on_opened(std::uint32_t slot) {
  sessions_[slot].is = state::free;
  sessions_[slot].proven = false;
  not_before_.reset();
  is_refused_ = false;
}

void session_book::on_lost(std::uint32_t slot, instant now, double random) {
  sessions_[slot].is = state::closed;
  is_refused_ = true;
  back_off(now, random);
}

void session_book::back_off(instant now, double random) {
  // One outage takes many sessions at once: that is one failure, not many.
  if (not_before_ && now < *not_before_)
    return;
  ++failures_;
  const backoff waits{.first = settings_.first_backoff,
                      .cap = settings_.backoff_cap};
  not_before_ = now + waits.delay(failures_, random);
}

std::vector<loan_number> session_book::take_refused() {
  std::vector<loan_number> refused;
  std::erase_if(waiting_, [&](const request& r) {
    const bool refuse = r.purpose == loan_purpose::spare
                        || (not_before_
                            && r.purpose >= loan_purpose::quick_claim
                            && !can_be_had(r.purpose));
    if (refuse)
      refused.push_back(r.loan);
    return refuse;
  });
  return refused;
}

std::vector<session_book::step> session_book::next(instant now,
                                                   const has_ended& ended) {
  if (not_before_ && now >= *not_before_) {
    not_before_.reset();
    is_refused_ = false;
  }
  std::vector<step> steps;
  lend(steps, ended);
  if (!not_before_)
    open(steps);
  return steps;
}

void session_book::lend(std::vector<step>& steps, const has_ended& ended) {
  for (auto r = next_request(); r != waiting_.end(); r = next_request()) {
    auto slot = range_of(r->purpose).first;
    while (sessions_[slot].is != state::free)
      ++slot;
    if (ended && ended(slot)) {
      sessions_[slot].is = state::closed;
      steps.push_back({step::kind::drop, slot});
      continue;
    }
    count_overtake(*r, sessions_[slot]);
    sessions_[slot].is = state::lent;
    sessions_[slot].loan = r->loan;
    sessions_[slot].purpose = r->purpose;
    steps.push_back({step::kind::lend, slot, r->loan});
    waiting_.erase(r);
  }
}

std::deque<session_book::request>::iterator session_book::next_request() {
  auto oldest = waiting_.end();
  for (auto r = waiting_.begin(); r != waiting_.end(); ++r)
    if ((oldest == waiting_.end() || r->loan < oldest->loan)
        && can_lend_overdue(r->purpose))
      oldest = r;
  if (oldest != waiting_.end())
    return oldest;
  return std::ranges::find_if(
    waiting_, [this](const request& r) { return can_lend(r.purpose); });
}

void session_book::count_overtake(const request& lent, session& to) {
  const auto in = range_of(lent.purpose);
  const bool overtakes = std::ranges::any_of(waiting_, [&](const request& r) {
    return r.loan < lent.loan && range_of(r.purpose) == in
           && !is_held_back(r.purpose);
  });
  auto& count = overtakes_[in.first];
  count = overtakes && count < max_overtakes ? count + 1 : 0;
  to.has_overtaken = kept_free(lent.purpose) == 0;
  for (auto slot = in.first; count == 0 && slot < in.last; ++slot)
    sessions_[slot].has_overtaken = false;
}

void session_book::open(std::vector<step>& steps) {
  // After a failure one session finds out whether the database is back.
  const auto most = failures_ > 0 ? 1u : size();
  auto opening = count({0, size()}, state::opening);
  for (const auto in :
       {range_of(loan_purpose::claim), range_of(loan_purpose::other)}) {
    // Where both are the same range, the second round finds nothing to do.
    auto wanted = demand(in);
    wanted -= std::min(wanted,
                       count(in, state::free) + count(in, state::opening));
    for (auto slot = in.first; slot < in.last; ++slot) {
      if (wanted == 0 || opening >= most)
        break;
      if (sessions_[slot].is != state::closed)
        continue;
      sessions_[slot].is = state::opening;
      steps.push_back({step::kind::open, slot});
      --wanted;
      ++opening;
    }
  }
}

std::optional<instant> session_book::next_due() const noexcept {
  return waiting_.empty() ? std::nullopt : not_before_;
}

std::uint32_t session_book::waiting() const noexcept {
  return static_cast<std::uint32_t>(std::ranges::count_if(
    waiting_, [this](const request& r) { return !is_held_back(r.purpose); }));
}

std::uint32_t session_book::busy() const noexcept {
  const range all{0, size()};
  return count(all, state::opening) + count(all, state::lent);
}

bool session_book::is_short() const noexcept {
  return size() - count({0, size()}, state::closed) < settings_.needed;
}

session_book::range session_book::range_of(loan_purpose p) const noexcept {
  if (!settings_.one_writer || size() == 1)
    return {0, size()};
  return p >= loan_purpose::hold ? range{1, size()} : range{0, 1};
}

std::uint32_t session_book::kept_free(loan_purpose p) const noexcept {
  const bool may_take_last = settings_.one_writer || is_refused_;
  return p == loan_purpose::hold || (p == loan_purpose::claim && !may_take_last)
           ? 1
           : 0;
}

std::uint32_t session_book::count(range in, state is) const noexcept {
  std::uint32_t n = 0;
  for (auto slot = in.first; slot < in.last; ++slot)
    n += sessions_[slot].is == is ? 1 : 0;
  return n;
}

std::uint32_t session_book::demand(range in) const noexcept {
  std::uint32_t asked = 0;
  std::uint32_t kept = 0;
  std::uint32_t retries = 0;
  for (const auto& r : waiting_) {
    if (r.purpose == loan_purpose::spare || range_of(r.purpose) != in
        || is_held_back(r.purpose))
      continue;
    ++(r.purpose == loan_purpose::retry ? retries : asked);
    kept = std::max(kept, kept_free(r.purpose));
  }
  return asked + std::min(retries, 1U) + kept;
}

bool session_book::is_held_back(loan_purpose p) const noexcept {
  return p == loan_purpose::retry
         && std::ranges::any_of(sessions_, [p](const session& s) {
              return s.is == state::lent && s.purpose == p;
            });
}

bool session_book::can_be_had(loan_purpose p) const noexcept {
  const auto in = range_of(p);
  return in.last - in.first - count(in, state::closed) > kept_free(p);
}

bool session_book::can_lend(loan_purpose p) const noexcept {
  return count(range_of(p), state::free) > kept_free(p) && !is_held_back(p);
}

bool session_book::can_lend_overdue(loan_purpose p) const noexcept {
  const auto in = range_of(p);
  if (overtakes_[in.first] < max_overtakes || count(in, state::free) == 0
      || is_held_back(p))
    return false;
  const auto slots = std::span{sessions_}.subspan(in.first, in.last - in.first);
  return can_lend(p) || std::ranges::any_of(slots, [](const session& s) {
           return s.is == state::lent && s.has_overtaken;
         });
}

} // namespace inbox
