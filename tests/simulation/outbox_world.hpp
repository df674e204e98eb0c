#pragma once

// The real outbox actor and pool over a real SQLite file, under virtual time,
// with a broker and a database that fail when the test says so.

#include "inbox/actors/outbox/outbox_actor.hpp"
#include "inbox/sqlite/temporary.hpp"
#include "inbox/test/unit.hpp"
#include "virtual_system.hpp"

#include "inbox/actors/sessions/connection_pool.hpp"

namespace inbox::simulation {

/// Decides for each statement whether it fails. `errc::outcome_unknown` is
/// returned after the statement has run.
using statement_fault = std::function<std::optional<errc>(std::string_view)>;

class faulty_connection final : public connection {
public:
  faulty_connection(std::unique_ptr<connection> real,
                    const statement_fault& fault)
    : real_{std::move(real)}, fault_{fault} {}

  expected<execution> execute(std::string_view text,
                              std::span<const value> values) override {
    const auto code = fault_ ? fault_(text) : std::nullopt;
    if (!code)
      return real_->execute(text, values);
    if (code == errc::outcome_unknown)
      (void)real_->execute(text, values);
    is_lost_ = code == errc::outcome_unknown || code == errc::connection_lost;
    return refuse(*code, "injected");
  }
  bool is_lost() const noexcept override { return is_lost_; }

  expected<server_facts> open() override { return real_->open(); }
  expected<void> prepare(const shared_statements& all) override {
    return real_->prepare(all);
  }
  trip_result run(const trip& request, time_point now) override {
    return real_->run(request, now);
  }
  expected<void> begin() override { return real_->begin(); }
  expected<void> commit() override { return real_->commit(); }
  void roll_back() noexcept override { real_->roll_back(); }
  expected<time_point> clock() override { return real_->clock(); }
  void interrupt() noexcept override { real_->interrupt(); }

private:
  std::unique_ptr<connection> real_;
  const statement_fault& fault_;
  bool is_lost_ = false;
};

class faulty_database final : public database {
public:
  explicit faulty_database(shared_database real) : real_{std::move(real)} {}

  const dialect& speaks() const noexcept override { return real_->speaks(); }
  std::unique_ptr<connection> connect() const override {
    return std::make_unique<faulty_connection>(real_->connect(), fault);
  }
  const std::string& description() const noexcept override {
    return real_->description();
  }

  statement_fault fault;

private:
  shared_database real_;
};

class outbox_world {
public:
  using state = actors::records::state;

  explicit outbox_world(std::uint64_t seed, outbox_settings chosen = {})
    : random{seed}, settings_{std::move(chosen)} {
    settings_.log = [this](const log_entry& entry) { log.push_back(entry); };
    settings_.clock = [this] { return epoch_ + time.now(); };
    table_spec spec;
    spec.name = "outbox";
    spec.columns = {{.name = "id",
                     .role = column_role::id,
                     .generated = true,
                     .type = column_type::integer},
                    {.name = "name", .role = column_role::group},
                    {.name = "payload",
                     .role = column_role::payload,
                     .generated = false,
                     .type = column_type::text},
                    {.name = "processed_at",
                     .role = column_role::processed_at,
                     .generated = true}};
    table = std::make_shared<const actors::records>(
      test::unbox(actors::records::make(
        {.name = "orders",
         .description = test::unbox(inbox::table::make(std::move(spec))),
         .settings = {}},
        database, settings_.resend_after)));
    start();
  }

  ~outbox_world() { crash(); }
  outbox_world(const outbox_world&) = delete;
  outbox_world& operator=(const outbox_world&) = delete;

  void start() {
    actors::session_pool_settings pool;
    pool.database = database;
    pool.book = {.size = 2, .backoff_cap = 500ms};
    pool.parks = true;
    pool.make_session = [this](actors::session_place place,
                               std::shared_ptr<connection> made) {
      return spawn_cooperative_session(time.actors(), std::move(place),
                                       std::move(made), settings_.clock);
    };
    pool_ = spawn_session_pool(time.actors(), std::move(pool));
    link_ = std::make_shared<actors::guarded_handle<actors::outbox_actor>>();
    const auto run_sender = [this, link = link_](auto step) {
      time.after(random.within(1ms), [link, step] {
        if (link->get())
          link->send(step());
      });
    };
    const auto prune = [this](connection& connected, time_point before) {
      return table->prune(connected, before);
    };
    link_->reset(actors::spawn_outbox(
      time.actors(),
      {.outbox = settings_,
       .pool = pool_,
       .run_sender = run_sender,
       .stopping = {},
       .prune = prune,
       .on_rejection = [this](const failure& why) { stopped_by = why; }}));
  }

  /// Everything that the actor knows is lost.
  void crash() {
    caf::anon_send_exit(link_->get(), caf::exit_reason::kill);
    link_->reset();
    actors::tell_anonymously(std::exchange(pool_, nullptr),
                             actors::close_pool{});
    time.run_for(2ms);
  }

  template <class Message>
  void send(Message message) {
    link_->send(std::move(message));
  }

  template <class T>
  expected<T> await(actors::pending_reply<T>& pending) {
    for (int i = 0; i < 10'000 && !pending.is_ready(); ++i)
      time.run_for(1ms);
    CAF_REQUIRE(pending.is_ready());
    return *pending.wait(0s);
  }

  expected<value> record(const std::string& payload) {
    actors::pending_reply<value> pending;
    const auto insert = [this, payload](connection& connected) {
      return table->add(connected, {.name = "orders", .payload = payload},
                        settings_.clock());
    };
    actors::tell_anonymously(
      pool_, actors::do_job{.job = job_for(pending.make_reply(), insert)});
    return await(pending);
  }

  void resend(const value& id, const failure& cause) {
    send(actors::resend_later{
      .task = std::make_shared<actors::resend_task>(
        actors::resend_task::for_record(table, id, broker())),
      .delay = {},
      .cause = cause});
  }

  void resend_all() {
    send(actors::resend_later{
      .task = std::make_shared<actors::resend_task>(
        actors::resend_task::for_name(table, broker(), 1h))});
  }

  /// The two requests that a handler's thread makes before it runs a job.
  struct record_check {
    actors::record_key record;
    std::uint64_t ticket = 0;
    actors::pending_reply<bool> is_copy{};
    actors::pending_reply<state> found{};
  };

  record_check begin_check(const value& id, const std::string& payload,
                           std::uint64_t job, std::uint64_t ticket) {
    record_check check{
      .record = {.name = "orders", .id = actors::records::write_id(id)},
      .ticket = ticket};
    send(actors::check_record{.record = check.record,
                              .job = std::to_string(job),
                              .ticket = ticket,
                              .is_copy = check.is_copy.make_reply()});
    const auto look_up = [this, id, payload](connection& connected) {
      return table->look(connected, id, payload, settings_.clock());
    };
    actors::tell_anonymously(
      pool_, actors::do_job{.job = job_for(check.found.make_reply(), look_up)});
    return check;
  }

  /// Nothing while a reply is missing.
  std::optional<expected<state>> end_check(record_check& check) {
    if (!check.is_copy.is_ready() || !check.found.is_ready())
      return std::nullopt;
    const bool is_copy = test::unbox(*check.is_copy.wait(0s));
    auto found = *check.found.wait(0s);
    const bool is_waiting = found == state::waiting;
    if (!is_copy)
      send(actors::record_checked{.record = check.record,
                                  .ticket = check.ticket,
                                  .is_waiting = is_waiting});
    return is_copy && is_waiting ? state::processed : found;
  }

  expected<state> await(record_check& check) {
    time.run_for(1s);
    return end_check(check).value();
  }

  void mark(const value& id) {
    send(
      actors::mark_records{{.table = table, .kind = event::ack, .ids = {id}}});
  }

  void release(const value& id, std::uint64_t ticket) {
    send(actors::release_record{
      .record = {.name = "orders", .id = actors::records::write_id(id)},
      .ticket = ticket});
  }

  publisher broker() {
    return publisher{[this](const outgoing& message) -> expected<void> {
      ++attempts;
      if (const auto code = refusal ? refusal(message) : std::nullopt)
        return refuse(*code, "injected");
      received.push_back(message);
      return {};
    }};
  }

  std::int64_t unprocessed() {
    return file.count("SELECT count(*) FROM outbox WHERE processed_at IS NULL");
  }

  testing::temporary_sqlite file{
    "CREATE TABLE outbox (id INTEGER PRIMARY KEY AUTOINCREMENT, name TEXT, "
    "payload TEXT, processed_at TEXT)"};
  std::shared_ptr<faulty_database> database = std::make_shared<faulty_database>(
    test::unbox(file.pool().to));
  actors::shared_records table;
  std::function<std::optional<errc>(const outgoing&)> refusal; ///< the broker's
  std::vector<outgoing> received; ///< by the broker
  std::size_t attempts = 0;       ///< to send to the broker
  std::vector<log_entry> log;
  std::optional<failure> stopped_by;
  chance random;
  virtual_system time{random};

private:
  time_point epoch_ = std::chrono::sys_days{std::chrono::year{2026} / 1 / 1};
  outbox_settings settings_;
  actors::session_pool pool_;
  std::shared_ptr<actors::guarded_handle<actors::outbox_actor>> link_;
};

} // namespace inbox::simulation
