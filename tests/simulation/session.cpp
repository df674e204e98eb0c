#include "inbox/test/scripted_table.hpp"
#include "server.hpp"

namespace inbox::simulation {

namespace {

using how = settled::how;

failure gone(const char* when) {
  return {errc::connection_lost, std::string{"the connection ended "} + when};
}

/// One trip, part by part. Each may be the last that its session does.
class trip_run {
public:
  trip_run(server& in, shared_backend on, const trip& request, time_point now)
    : in_{in}, on_{std::move(on)}, request_{request}, now_{now} {}

  trip_result run() {
    if (on_->ended || on_->leaving)
      result_.session_lost = gone("before the trip");
    switch (in_.of().description().kind()) {
      case form::lease: run_lease(); break;
      case form::row_lock: run_row_lock(); break;
      case form::advisory: run_advisory(); break;
    }
    if (request_.claim)
      result_.claim = claim();
    return std::move(result_);
  }

private:
  void run_lease() {
    run_part(
      request_.settlements, result_.settlements,
      [&in = in_, now = now_](const auto& s) { return in.settle(s, now); });
    run_part(
      request_.extensions, result_.extensions,
      [&in = in_, now = now_](const auto& e) { return in.extend(e, now); });
    run_part(request_.read_backs, result_.read_backs,
             [&in = in_](const auto& s) { return in.read_back(s); });
  }

  /// The rows of a transaction end together or not at all.
  void run_row_lock() {
    for (const auto& s : request_.settlements)
      if (!in_.keeps(*on_, s))
        return fail_all(gone("and its transaction with it"));
    for (const auto& s : request_.settlements)
      if (in_.refuses(s)) {
        in_.free(*on_);
        return fail_all(refusal());
      }
    end_kept(request_.settlements);
    if (!is_lost() && (request_.roll_back || !request_.settlements.empty()))
      in_.free(*on_);
  }

  /// Each write is committed by itself, and then its key is given back.
  void run_advisory() {
    for (const auto& s : request_.settlements)
      if (!in_.keeps(*on_, s))
        fail(s, gone("and its locks with it"));
      else if (in_.refuses(s))
        fail(s, refusal());
      else
        end_kept({s});
    if (!is_lost() && (request_.roll_back || !request_.settlements.empty()))
      in_.free(*on_);
  }

  void end_kept(const std::vector<settlement>& ends) {
    run_part(ends, result_.settlements, [&in = in_, now = now_](const auto& s) {
      return in.settle_kept(s, now);
    });
    if (in_.plays(mistake::blind_resend) && !ends.empty()
        && result_.settlements.back().went == how::unknown)
      in_.send_again(ends, now_);
  }

  template <class Row, class Write>
  void run_part(const std::vector<Row>& rows, std::vector<settled>& to,
                Write write) {
    if (rows.empty())
      return;
    const auto answer_all = [&](how went, const failure& why) {
      for (const auto& r : rows)
        to.push_back({r.delivery, went, why, {}});
    };
    const failure unknown{errc::outcome_unknown, "it ended in the commit"};
    switch (is_lost() ? fate::unsent : in_.next_fate()) {
      case fate::good:
        for (const auto& r : rows)
          answer(r, write(r), to);
        return;
      case fate::refused:
        return answer_all(how::failed, {errc::conflict, "a deadlock"});
      case fate::unsent:
        answer_all(how::failed, gone("before it was sent"));
        return lose();
      case fate::undone: answer_all(how::unknown, unknown); return lose();
      case fate::written:
        for (const auto& r : rows)
          (void)write(r);
        answer_all(how::unknown, unknown);
        return lose();
      case fate::stalled:
        in_.stall(on_, ids_of(rows), [rows, write] {
          for (const auto& r : rows)
            (void)write(r);
        });
        answer_all(how::unknown, unknown);
        return lose();
    }
  }

  void answer(const extension&, settled went, std::vector<settled>& to) {
    to.push_back(std::move(went));
  }
  void answer(const settlement& end, settled went, std::vector<settled>& to) {
    if (went.went == how::lost)
      in_.tell_lost(end);
    to.push_back(std::move(went));
  }

  template <class Row>
  static std::vector<int> ids_of(const std::vector<Row>& rows) {
    std::vector<int> ids;
    for (const auto& r : rows)
      ids.push_back(std::stoi(r.id.view().to_display()));
    return ids;
  }

  expected<claimed_rows> claim() {
    if (is_lost())
      return std::unexpected(*result_.session_lost);
    if (!on_->rows.empty())
      in_.judge().breaks(on_->rows.front().id,
                         "its session claims more before it has ended");
    const auto what = in_.next_fate();
    if (what == fate::refused)
      return refuse(errc::conflict, "a deadlock");
    if (what == fate::good)
      return in_.take(*on_, *request_.claim, now_);
    if (what == fate::written || what == fate::stalled)
      (void)in_.take(*on_, *request_.claim, now_);
    lose();
    return std::unexpected(*result_.session_lost);
  }

  void fail(const settlement& s, const failure& why) {
    result_.settlements.push_back({s.delivery, how::failed, why, {}});
  }
  void fail_all(const failure& why) {
    for (const auto& s : request_.settlements)
      fail(s, why);
  }

  bool is_lost() const { return result_.session_lost.has_value(); }
  void lose() {
    if (!is_lost())
      result_.session_lost = gone("on the way");
    in_.hang_up(on_);
  }

  server& in_;
  shared_backend on_;
  const trip& request_;
  time_point now_;
  trip_result result_;
};

class server_connection : public connection {
public:
  server_connection(server& with, int process,
                    std::shared_ptr<const bool> severed)
    : with_{with}, process_{process}, severed_{std::move(severed)} {}
  ~server_connection() override {
    if (on_)
      with_.hang_up(on_);
  }

  expected<server_facts> open() override {
    if (!*severed_ && !lost_)
      on_ = with_.open(process_);
    if (on_)
      return server_facts{"a model", "1"};
    lost_ = true;
    return refuse(errc::connect, "the server is down");
  }

  trip_result run(const trip& request, time_point now) override {
    if (lost_ || *severed_)
      with_.hang_up(on_);
    auto result = trip_run{with_, on_, request, now}.run();
    lost_ = lost_ || result.session_lost;
    return result;
  }

  bool is_lost() const noexcept override { return lost_; }
  bool has_ended() const noexcept override { return lost_ || on_->ended; }
  void interrupt() noexcept override { lost_ = true; }

  // What no actor of a queue asks for.
  expected<void> prepare(const shared_statements&) override { return {}; }
  expected<execution> execute(std::string_view,
                              std::span<const value>) override {
    return refuse(errc::statement, "the model runs trips alone");
  }
  expected<void> begin() override { return {}; }
  expected<void> commit() override { return {}; }
  void roll_back() noexcept override {}
  expected<time_point> clock() override { return time_point{}; }

private:
  server& with_;
  int process_;
  std::shared_ptr<const bool> severed_;
  shared_backend on_;
  bool lost_ = false;
};

class server_database : public database {
public:
  server_database(server& with, int process,
                  std::shared_ptr<const bool> severed)
    : with_{with}, process_{process}, severed_{std::move(severed)} {}

  const dialect& speaks() const noexcept override { return like_->speaks(); }
  std::unique_ptr<connection> connect() const override {
    return std::make_unique<server_connection>(with_, process_, severed_);
  }
  const std::string& description() const noexcept override { return name_; }

private:
  server& with_;
  int process_;
  std::shared_ptr<const bool> severed_;
  shared_database like_
    = std::make_shared<test::scripted_table>(nullptr, host_now)->database();
  std::string name_ = "model";
};

} // namespace

shared_database connect_to(server& with, int process,
                           std::shared_ptr<const bool> severed) {
  return std::make_shared<server_database>(with, process, std::move(severed));
}

} // namespace inbox::simulation
