#include "inbox/store/schema/index_builder.hpp"

#include "inbox/store/executor.hpp"
#include "inbox/store/schema/index_step_run.hpp"
#include "inbox/store/schema/migrations.hpp"

namespace inbox {

namespace {

/// Reads the catalog before each step, so it continues wherever an earlier try
/// or another process has stopped.
class index_builder {
public:
  index_builder(const online_changes& changes, const index_request& request,
                migration_waits& waits)
    : changes_{changes}, request_{request}, waits_{waits} {}

  expected<bool> run() {
    while (!is_finished_) {
      const auto done = store::repeat_after_conflict([this] {
        return waits_.repeat_while_busy([this] { return advance(); });
      });
      if (!done)
        return std::unexpected(explained(done.error()));
    }
    return !last_step_.empty();
  }

private:
  /// Calls `work` with the next step, if there is one for this process.
  expected<void>
  with_next_step(const std::function<expected<void>(const index_step&)>& work) {
    const auto plan = changes_.plan(request_);
    if (!plan)
      return std::unexpected(plan.error());
    if (!plan->obstacle.empty())
      waits_.log(log_level::warning, "the index " + request_.index.name
                                       + " is skipped: " + plan->obstacle);
    is_finished_ = plan->steps.empty();
    if (is_finished_)
      return {};
    if (!plan->rival.empty())
      return refuse(errc::busy,
                    plan->rival + " is changing the table's indexes");
    if (plan->steps.front().sql == last_step_)
      return refuse(errc::schema, "this had no effect: " + last_step_
                                    + "; drop that index and migrate again");
    return work(plan->steps.front());
  }

  /// Most calls find the index, and need no lock or connection for that.
  expected<void> advance() {
    return with_next_step([this](const index_step&) {
      return connect().and_then([this] { return take_step(); });
    });
  }

  expected<void> connect() {
    if (builder_ && !builder_->has_ended())
      return {};
    auto fresh = changes_.connect_for_changes();
    if (!fresh)
      return {};
    return fresh->open()
      .and_then([&](const server_facts&) {
        return store::execute_all(*fresh, changes_.set_up_for_changes());
      })
      .transform([&] { builder_ = std::move(fresh); });
  }

  /// A build on Postgres may wait for the transaction that holds the lock, so
  /// a long step is awaited outside it.
  expected<void> take_step() {
    const auto lock = changes_.lock_for_index(request_.sql, request_.table);
    std::optional<index_step_run> run;
    std::optional<expected<void>> result;
    bool had_lock = false;
    auto locked = with_migration_lock(request_.link, lock, [&] {
      had_lock = true;
      return with_next_step([&](const index_step& step) {
        announce();
        run.emplace(step, builder(), request_.link, waits_);
        if (!lock.is_transactional || run->ends_soon())
          result = run->finish();
        return expected<void>{};
      });
    });
    if (run)
      return conclude(run->step(), result ? *result : run->finish());
    if (!had_lock && locked.error().code() == errc::busy)
      return refuse(errc::busy,
                    "another process is changing the table's indexes");
    return locked;
  }

  expected<void> conclude(const index_step& step, expected<void> done) {
    last_step_ = done ? step.sql : "";
    if (done || done.error().is_retryable())
      return done;
    // An older release or an administrator may have been faster.
    const auto plan = changes_.plan(request_);
    if (plan && (plan->steps.empty() || !plan->rival.empty()))
      return {};
    if (plan && plan->steps.front().sql == step.undo)
      (void)builder().execute(step.undo, {}); // or the next migration does
    return done;
  }

  connection& builder() const { return builder_ ? *builder_ : request_.link; }

  void announce() {
    if (!std::exchange(is_announced_, true))
      waits_.log(log_level::info, "building the index " + request_.index.name);
  }

  failure explained(const failure& why) const {
    return failure{why.code(), "the index " + request_.index.name
                                 + " could not be built: " + why.message()
                                 + changes_.advice_after(why)}
      .on_table(request_.table.qualified())
      .with_native(why.native());
  }

  const online_changes& changes_;
  const index_request& request_;
  migration_waits& waits_;
  std::unique_ptr<connection> builder_;
  std::string last_step_; ///< if it succeeded
  bool is_announced_ = false;
  bool is_finished_ = false;
};

} // namespace

expected<bool> build_index(const database& target, const index_request& request,
                           migration_waits& waits) {
  const auto* changes = online_changes::of(target);
  if (changes == nullptr)
    return refuse(errc::declaration, target.description()
                                       + " cannot add indexes; create "
                                       + request.index.name + " with SQL");
  return index_builder{*changes, request, waits}.run();
}

} // namespace inbox
