#include "inbox/sqlite/open_file.hpp"

#include <algorithm>
#include <array>

#include "inbox/sqlite/errors.hpp"
#include "inbox/values/in_words.hpp"

namespace inbox::sqlite {

namespace {

using std::chrono::steady_clock;

/// SQLite's virtual machine looks at the clock after so many instructions,
/// which are about 100 microseconds of a scan.
constexpr int instructions_between_looks = 4000;

/// The write-ahead log goes into the file once it is so long, 16 MB as a rule.
/// A queue writes the same pages again and again, and each of them goes there
/// once. SQLite's own 1000 cost 4 % of a drain.
constexpr int pages_of_log = 4000;

expected<SQLite::Database> open_database(const location& where) {
  try {
    return SQLite::Database{
      where.name,
      // One thread at a time uses a connection, and it needs no mutex.
      SQLite::OPEN_READWRITE | SQLite::OPEN_NOMUTEX
        | (where.is_uri ? SQLite::OPEN_URI : 0)};
  } catch (const SQLite::Exception& e) {
    return refuse(errc::connect, "the database file \"" + where.name
                                   + "\" cannot be opened: " + e.what());
  }
}

bool has_moved(sqlite3* db) noexcept {
  int moved = 0;
  sqlite3_file_control(db, "main", SQLITE_FCNTL_HAS_MOVED, &moved);
  return moved != 0;
}

/// Says of a failure of the first read that the file does not open.
failure on_opening(const failure& f, const location& where) {
  if (f.code() == errc::busy || f.code() == errc::timed_out)
    return failure{f.code(), "the database file \"" + where.name
                               + "\" is locked: " + f.message()};
  return failure{errc::connect, "the database file \"" + where.name
                                  + "\" cannot be opened: " + f.message()}
    .with_native(f.native());
}

/// After ANALYZE, these versions read the whole table into a Bloom filter for
/// each claim, because they expect billions of rows from a recursive query. No
/// pragma turns that off, and the flag's value is known only for past versions.
void turn_bloom_filters_off(sqlite3* database) {
  constexpr unsigned bloom_filter = 0x80000;
  const auto version = sqlite3_libversion_number();
  if (version >= 3'038'000 && version < 3'043'000)
    sqlite3_test_control(SQLITE_TESTCTRL_OPTIMIZATIONS, database, bloom_filter);
}

} // namespace

open_file::open_file(SQLite::Database db, const session_settings& bounds,
                     breaker& stop)
  : db_{std::move(db)},
    bounds_{bounds},
    stop_{&stop},
    writers_{write_queue::of(sqlite3_db_filename(raw(), "main"))} {
  sqlite3_extended_result_codes(raw(), 1);
  // Foreign keys count, as they do on every other database.
  sqlite3_db_config(raw(), SQLITE_DBCONFIG_ENABLE_FKEY, 1, nullptr);
  turn_bloom_filters_off(raw());
  sqlite3_wal_autocheckpoint(raw(), pages_of_log);
  sqlite3_busy_handler(raw(), &open_file::on_busy, this);
  sqlite3_progress_handler(raw(), instructions_between_looks,
                           &open_file::on_progress, this);
  stop_->watch(raw());
}

open_file::~open_file() {
  stop_->forget();
  // Whoever closes last deletes the write-ahead log by its name. Another
  // database may lie there now, and it would lose its log.
  if (has_moved(raw()))
    sqlite3_db_config(raw(), SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, nullptr);
}

expected<std::unique_ptr<open_file>>
open_file::open(const location& where, const session_settings& bounds,
                breaker& stop) {
  if (auto fine = check_file(where); !fine)
    return std::unexpected(fine.error());
  auto db = open_database(where);
  if (!db)
    return std::unexpected(db.error());
  std::unique_ptr<open_file> file{new open_file{std::move(*db), bounds, stop}};
  file->bounds_.busy_timeout = std::min(bounds.busy_timeout,
                                        bounds.connect_timeout);
  file->start_call();
  if (auto read = file->run("SELECT count(*) FROM sqlite_schema"); !read)
    return std::unexpected(on_opening(read.error(), where));
  file->bounds_.busy_timeout = bounds.busy_timeout;
  file->stores_ = encoding_of(file->raw());
  return file;
}

void open_file::obey(breaker& stop) noexcept {
  stop_->forget();
  stop_ = &stop;
  stop_->watch(raw());
}

void open_file::start_call() noexcept {
  deadline_ = steady_clock::now() + bounds_.statement_timeout;
}

bool open_file::is_replaced() noexcept {
  const auto now = steady_clock::now();
  if (now < next_look_)
    return false;
  next_look_ = now + 1s;
  return has_moved(raw());
}

failure open_file::fault(int code) const {
  const int kind = code & 0xff;
  // SQLite reports an interrupted wait for a lock as a wait that took too long.
  if (stop_->is_broken() && (kind == SQLITE_INTERRUPT || kind == SQLITE_BUSY))
    return failure{errc::connection_lost,
                   "the connection was interrupted; nothing was written"};
  if (kind != SQLITE_INTERRUPT)
    return to_failure(code, raw());
  return failure{errc::timed_out,
                 "the statement did not finish within "
                   + in_words(bounds_.statement_timeout)
                   + "; check for a missing index, or allow more time"};
}

bool open_file::is_writable() const noexcept {
  return sqlite3_db_readonly(raw(), "main") == 0;
}

bool open_file::in_transaction() const noexcept {
  return sqlite3_get_autocommit(raw()) == 0;
}

expected<write_turn> open_file::enter_queue() {
  auto until = steady_clock::now() + bounds_.busy_timeout;
  if (deadline_)
    until = std::min(until, *deadline_);
  if (writers_->enter(until, *stop_))
    return write_turn{writers_.get()};
  if (stop_->is_broken())
    return std::unexpected(fault(SQLITE_INTERRUPT));
  return refuse(errc::busy, "another transaction of this process has been "
                            "writing to the database for longer than "
                              + in_words(bounds_.busy_timeout));
}

expected<void> open_file::begin(transaction_mode how) {
  last_mode_ = how;
  if (how == transaction_mode::standard || how == transaction_mode::deferred)
    return run("BEGIN");
  auto turn = enter_queue();
  if (!turn)
    return std::unexpected(turn.error());
  // IMMEDIATE takes the lock at once. A deferred transaction that reads first
  // and writes later is refused without any wait when somebody else wrote in
  // between.
  if (auto begun = run(how == transaction_mode::exclusive ? "BEGIN EXCLUSIVE"
                                                          : "BEGIN IMMEDIATE");
      !begun)
    return begun;
  turn_ = std::move(*turn);
  return {};
}

expected<void> open_file::commit() {
  auto done = run("COMMIT");
  if (!done) {
    const bool is_unknown = (sqlite3_extended_errcode(raw()) & 0xff)
                            == SQLITE_IOERR;
    auto why = done.error();
    roll_back();
    if (is_unknown)
      why = failure{errc::outcome_unknown, why.message()}.with_native(
        why.native());
    return std::unexpected(std::move(why));
  }
  turn_ = {};
  return done;
}

void open_file::roll_back() noexcept {
  if (in_transaction()) {
    // The rollback must not end by the time-out that led to it.
    deadline_.reset();
    sqlite3_exec(raw(), "ROLLBACK", nullptr, nullptr, nullptr);
  }
  turn_ = {};
}

expected<void> open_file::run(const char* text) {
  const int code = sqlite3_exec(raw(), text, nullptr, nullptr, nullptr);
  if (code != SQLITE_OK)
    return std::unexpected(fault(code));
  return {};
}

/// SQLite calls this while somebody else holds a lock. @returns 0 to give up.
int open_file::on_busy(void* self, int waits) {
  // SQLite has no queue, so the process that tries most often gets the lock. A
  // long wait repeats the last pause, so that newer waiters cannot starve it.
  constexpr std::array<int, 8> naps{1, 1, 2, 5, 10, 15, 20, 1};
  auto& file = *static_cast<open_file*>(self);
  file.would_block_itself_ = file.beside_ && file.beside_->minds_other_writes();
  if (file.would_block_itself_)
    return 0;
  const auto now = steady_clock::now();
  if (waits == 0)
    file.busy_until_ = now + file.bounds_.busy_timeout;
  if (now >= file.busy_until_ || (file.deadline_ && now >= *file.deadline_))
    return 0;
  const auto nap = naps[std::min<std::size_t>(static_cast<std::size_t>(waits),
                                              naps.size() - 1)];
  return file.stop_->wait(std::chrono::milliseconds{nap}) ? 0 : 1;
}

/// SQLite calls this during a statement. @returns 1 to end it.
int open_file::on_progress(void* self) {
  const auto& file = *static_cast<open_file*>(self);
  if (file.stop_->is_broken())
    return 1;
  return file.deadline_ && steady_clock::now() >= *file.deadline_ ? 1 : 0;
}

} // namespace inbox::sqlite
