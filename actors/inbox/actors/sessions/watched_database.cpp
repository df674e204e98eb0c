#include "inbox/actors/sessions/watched_database.hpp"

#include "inbox/actors/sessions/watched_connection.hpp"

namespace inbox::actors {

namespace {

class watched_database final : public database {
public:
  watched_database(shared_database inner, const online_changes& versions,
                   log_sink log)
    : inner_{std::move(inner)},
      watches_{
        std::make_shared<schema_watches>(inner_, versions, std::move(log))} {}

  std::unique_ptr<connection> connect() const override {
    return std::make_unique<watched_connection>(inner_->connect(), watches_);
  }

  const dialect& speaks() const noexcept override { return inner_->speaks(); }
  std::unique_ptr<inbox::listener> listen() const override {
    return inner_->listen();
  }
  expected<std::unique_ptr<number_locks>> locks() const override {
    return inner_->locks();
  }
  const std::string& description() const noexcept override {
    return inner_->description();
  }
  duration statement_timeout() const noexcept override {
    return inner_->statement_timeout();
  }
  duration lock_timeout() const noexcept override {
    return inner_->lock_timeout();
  }
  bool shares_commits() const noexcept override {
    return inner_->shares_commits();
  }
  bool has_one_writer() const noexcept override {
    return inner_->has_one_writer();
  }
  duration logins_refused_for() const override {
    return inner_->logins_refused_for();
  }

private:
  shared_database inner_;
  std::shared_ptr<schema_watches> watches_;
};

} // namespace

shared_database watch_schemas(shared_database source, log_sink log) {
  const auto* versions = dynamic_cast<const online_changes*>(source.get());
  if (!versions)
    return source;
  return std::make_shared<const watched_database>(std::move(source), *versions,
                                                  std::move(log));
}

} // namespace inbox::actors
