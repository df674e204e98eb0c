#pragma once

#include "inbox/actors/ingest/ingest_store.hpp"
#include "inbox/actors/service_snapshot.hpp"
#include "inbox/transport/ingest_settings.hpp"
#include "inbox/transport/source.hpp"
#include "inbox/values/login_refusals.hpp"

namespace inbox::actors {

/// Copies from one source: receives a batch, stores it, and acknowledges it.
/// Every step blocks. `snapshot` is thread-safe; the rest is for one thread.
class ingest_reader {
public:
  ingest_reader(shared_source from, ingest_store store,
                ingest_settings settings,
                std::shared_ptr<const connection_pool> pool, log_sink log);

  /// Takes the next step, or repeats the one that failed.
  /// @returns how long to wait before the next call.
  duration step(const std::stop_token& stop);

  /// Whether a batch is stored, and the broker does not know yet.
  bool owes_acknowledgement() const noexcept {
    return !batch_.empty() && stored_ == batch_.size();
  }

  const ingest_store& store() const noexcept { return store_; }
  const ingest_settings& settings() const noexcept { return settings_; }
  ingest_snapshot snapshot() const;

private:
  expected<void> advance(const std::stop_token& stop);
  expected<void> receive(const std::stop_token& stop);
  expected<void> store_next();
  expected<void> reject(const failure& why);
  expected<void> acknowledge();
  duration report_failure(const failure& why);
  void report_notices();
  void report_success();

  shared_source source_;
  ingest_store store_;
  ingest_settings settings_;
  std::shared_ptr<const connection_pool> pool_;
  log_sink log_;

  std::vector<outgoing> batch_;       ///< received, and not acknowledged
  std::size_t stored_ = 0;            ///< of these, from the first on
  bool one_by_one_ = false;           ///< the table refused one of them
  std::uint64_t failures_ = 0;        ///< in a row
  errc last_failure_ = errc::connect; ///< a different one is logged again
  /// This step has acknowledged a batch, or read that there is none.
  bool has_succeeded_ = false;
  login_refusals logins_;

  mutable std::mutex mutex_; ///< guards `metrics_`
  ingest_snapshot metrics_;
};

} // namespace inbox::actors
