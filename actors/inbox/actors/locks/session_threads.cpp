#include "inbox/actors/locks/session_threads.hpp"

#include <algorithm>
#include <utility>

namespace inbox::actors {

namespace {

instant now() {
  return std::chrono::steady_clock::now();
}

} // namespace

void session_threads::report_to(news_sink news, session_sink over) {
  const std::lock_guard lock{mutex_};
  news_ = std::move(news);
  over_ = std::move(over);
}

void session_threads::serve(std::shared_ptr<session_work> work) {
  guard lock{mutex_};
  line_.push_back(std::move(work));
  waiting_ = line_.size();
  const auto idle = std::ranges::count(served_, nullptr);
  const auto needed = waiting_ + served_.size()
                      - static_cast<std::size_t>(idle);
  lock.unlock();
  grow_to(needed);
  changed_.notify_one();
}

void session_threads::drain() {
  draining_ = true;
}

std::shared_ptr<session_work> session_threads::next(guard& lock) {
  changed_.wait(lock, [this] { return ending_ || !line_.empty(); });
  if (ending_)
    return nullptr;
  auto work = std::move(line_.front());
  line_.pop_front();
  waiting_ = line_.size();
  return work;
}

void session_threads::loop(worker_place& at) {
  guard lock{mutex_};
  auto& mine = served_[static_cast<std::size_t>(&at - places_.data())];
  while ((mine = next(lock))) {
    const auto work = mine;
    lock.unlock();
    serve(*work, at);
    lock.lock();
    // Nobody has taken it away, as happens to a call that is left to itself.
    if (auto over = std::exchange(mine, nullptr)) {
      lock.unlock();
      over_(std::move(over));
      lock.lock();
    }
  }
  leave(at);
}

void session_threads::serve(session_work& work, worker_place& at) {
  if (!work.has_rows())
    run_trip(work);
  while (work.has_rows() && !draining_ && work.begin() && call_each(work, at))
    run_trip(work);
}

bool session_threads::may_claim(const session_work& work) const {
  return work.is_fresh()
         || (!draining_ && waiting_ == 0 && work.may_claim(now()));
}

void session_threads::run_trip(session_work& work) {
  for (bool again = true; again;) {
    const auto turn = work.wait_for_turn();
    const auto request = work.next_trip(may_claim(work), now());
    const auto on = work.session().direct.lock();
    // The pool may have closed the connection meanwhile.
    auto result = on ? run_watched(work.session().watches.get(), *on, request,
                                   clock_())
                     : all_failed(request, {errc::connection_lost,
                                            "the connection was closed"});
    again = work.on_trip(request, std::move(result), now());
    tell_news(work);
  }
}

void session_threads::tell_news(session_work& work) {
  if (auto news = work.news(); !news.empty())
    news_(std::move(news));
}

/// @returns false when a call was left to itself, and the session taken.
bool session_threads::call_each(session_work& work, worker_place& at) {
  for (auto rows = work.next_call(now()); !rows.empty();
       rows = work.next_call(now()))
    if (!call(work, std::move(rows), at))
      return false;
  return true;
}

bool session_threads::call(session_work& work,
                           std::vector<shared_delivery> rows,
                           worker_place& at) {
  // A handler that writes in its row's transaction has the session for one
  // call. The connection outlives a call that is left to itself.
  const auto database = work.is_lent() ? work.session().direct.lock() : nullptr;
  const auto client = database ? database->lend() : nullptr;
  at.client = client.get();
  {
    const std::lock_guard lock{mutex_};
    at.rows = std::move(rows);
    at.begin(now());
  }
  if (work.is_lent() && !at.client)
    at.ends = {{at.rows.front()->number(),
                refuse(errc::not_started, "its connection was lost")}};
  else
    call_handler(at);
  auto ends = std::exchange(at.ends, {});
  // What a handler must not do with its transaction fails its row.
  if (auto fault = client ? client->let_go() : std::nullopt)
    ends.front().answer = std::unexpected(std::move(*fault));
  {
    const std::lock_guard lock{mutex_};
    at.rows.clear();
    if (std::exchange(at.abandoned, false))
      return false;
  }
  if (client)
    work.note(client->added());
  for (const auto& end : ends)
    work.answer(end);
  tell_news(work);
  return true;
}

bool session_threads::is_busy() const {
  const std::lock_guard lock{mutex_};
  return std::ranges::none_of(served_, [](const auto& w) { return !w; });
}

bool session_threads::is_idle() const {
  const std::lock_guard lock{mutex_};
  return line_.empty()
         && std::ranges::all_of(served_, [](const auto& w) { return !w; });
}

std::vector<shared_delivery> session_threads::abandon() {
  auto left = thread_team::abandon();
  std::vector<std::shared_ptr<session_work>> taken;
  {
    const std::lock_guard lock{mutex_};
    for (std::size_t i = 0; i < places_.size(); ++i)
      if (places_[i].abandoned && served_[i]) {
        if (served_[i]->is_lent())
          served_[i]->abandon();
        taken.push_back(std::exchange(served_[i], nullptr));
      }
    // No thread may be left to take these.
    std::ranges::move(std::exchange(line_, {}), std::back_inserter(taken));
    waiting_ = 0;
  }
  for (auto& work : taken)
    over_(std::move(work));
  return left;
}

} // namespace inbox::actors
