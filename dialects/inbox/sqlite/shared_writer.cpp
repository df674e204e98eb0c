#include "inbox/sqlite/shared_writer.hpp"

#include "inbox/sql/answers.hpp"
#include "inbox/sqlite/errors.hpp"

namespace inbox::sqlite {

namespace {

using std::chrono::steady_clock;

/// Whether the other trips of a transaction may do better without the one that
/// has failed.
bool is_of_one_trip(const failure& f) noexcept {
  return is_of_one_row(f) || f.code() == errc::conflict
         || f.code() == errc::timed_out;
}

} // namespace

expected<std::shared_ptr<shared_writer>>
shared_writer::open(const location& where, const session_settings& bounds,
                    log_sink log, std::span<const std::string> set_up) {
  std::shared_ptr<shared_writer> made{
    new shared_writer{bounds, std::move(log)}};
  return open_file::open(where, bounds, made->idle_)
    .and_then([set_up](std::unique_ptr<open_file> file)
                -> expected<std::unique_ptr<open_file>> {
      file->start_call();
      for (const auto& text : set_up)
        if (auto done = file->run(text.c_str()); !done)
          return std::unexpected(done.error());
      return file;
    })
    .transform([&](std::unique_ptr<open_file> file) {
      made->file_ = std::move(file);
      return made;
    });
}

trip_result shared_writer::run(const call& c) {
  waiting mine{c};
  std::unique_lock guard{mutex_};
  line_.push_back(&mine);
  if (!wait_for_turn(mine, guard)) {
    line_.remove(&mine);
    return all_failed(c.request, {errc::busy,
                                  "other connections of this process have been "
                                  "writing to the database for too long"});
  }
  if (!mine.result) {
    const auto taken = take();
    guard.unlock();
    run(taken);
    guard.lock();
    end_turn(taken);
  }
  return std::move(*mine.result);
}

/// @returns false when the time is up, or when the session was broken off.
bool shared_writer::wait_for_turn(waiting& mine,
                                  std::unique_lock<std::mutex>& guard) {
  // Nobody wakes a session that is broken off, and so it looks from time to
  // time.
  constexpr auto look = 20ms;
  const auto until = steady_clock::now()
                     + std::min(bounds_.busy_timeout,
                                bounds_.statement_timeout);
  // While it is taken, its result belongs to the session that runs it.
  while (mine.is_taken || (!mine.result && line_.front() != &mine)) {
    if (!mine.is_taken
        && (mine.of.stop.is_broken() || steady_clock::now() >= until))
      return false;
    mine.moved.wait_for(guard, look);
  }
  return true;
}

/// The trips that run now: those of all that wait, or one that has to run by
/// itself.
std::vector<shared_writer::waiting*> shared_writer::take() {
  std::vector<waiting*> taken{line_.front()};
  for (auto* w : line_)
    if (w != taken.front() && !w->is_alone && !taken.front()->is_alone)
      taken.push_back(w);
  for (auto* w : taken)
    w->is_taken = true;
  return taken;
}

void shared_writer::end_turn(const std::vector<waiting*>& taken) {
  for (auto* w : taken) {
    w->is_taken = false;
    w->is_alone = true;
    if (w->result)
      line_.remove(w);
  }
  // The next one first, so that the file lies idle for as short as can be.
  if (!line_.empty())
    line_.front()->moved.notify_one();
  for (auto* w : taken)
    if (w->result && w != taken.front())
      w->moved.notify_one();
}

void shared_writer::run(const std::vector<waiting*>& all) {
  auto& first = *all.front();
  const auto& [request, keys, now, stop] = first.of;
  if (auto ready = start(stop); !ready) {
    first.result = all_failed(request, ready.error());
    return;
  }
  if (all.size() > 1)
    run_together(all);
  if (!first.result) {
    auto q = queues_.of(*file_, request.statements);
    first.result = q ? trip_run{*file_, **q, keys, request, now}.run()
                     : all_failed(request, q.error());
  }
  if (first.result->session_lost && !stop.is_broken())
    is_lost_ = true;
  file_->obey(idle_);
}

/// Leaves those without a result that have to run by themselves.
void shared_writer::run_together(const std::vector<waiting*>& all) {
  std::list<trip_run> runs;
  for (const auto* w : all) {
    const auto& [request, keys, now, stop] = w->of;
    auto q = queues_.of(*file_, request.statements);
    if (!q)
      return;
    runs.emplace_back(*file_, **q, keys, request, now);
  }
  auto done = file_->begin();
  for (auto r = runs.begin(); done && r != runs.end(); ++r) {
    done = r->write();
    if (done && r->has_odd_row())
      done = refuse(errc::conflict, "each row is written alone");
  }
  if (done)
    done = file_->commit();
  else
    file_->roll_back();
  const bool is_final = !done && !is_of_one_trip(done.error())
                        && !all.front()->of.stop.is_broken();
  for (auto r = runs.begin(); auto* w : all) {
    if (done)
      w->result = r->written();
    else
      r->undone(done.error());
    if (is_final)
      w->result = all_failed(w->of.request, done.error());
    ++r;
  }
}

expected<void> shared_writer::start(breaker& stop) {
  if (is_lost_)
    return refuse(errc::connection_lost,
                  "another connection found that the file cannot be used");
  file_->obey(stop);
  file_->start_call();
  return {};
}

expected<std::shared_ptr<shared_writer>>
writer_place::get(const location& where, const session_settings& bounds,
                  const log_sink& log, std::span<const std::string> set_up) {
  const std::lock_guard guard{mutex_};
  if (auto writer = writer_.lock(); writer && !writer->is_lost())
    return writer;
  auto opened = shared_writer::open(where, bounds, log, set_up);
  if (opened)
    writer_ = *opened;
  return opened;
}

} // namespace inbox::sqlite
