#include "postgres_held.hpp"

#include "postgres_link.hpp"

namespace bench {

namespace {

class held_stage final : public stage {
public:
  held_stage(std::shared_ptr<stage> in, pg_link by)
    : in_{std::move(in)}, by_{std::move(by)} {}

  inbox::expected<void> fill(std::size_t rows) override {
    if (auto filled = in_->fill(rows); !filled)
      return filled;
    for (const auto* text :
         {"BEGIN ISOLATION LEVEL REPEATABLE READ", "SELECT count(*) FROM "
                                                   "pg_class"})
      if (auto held = by_.run(text); !held)
        return std::unexpected(held.error());
    return {};
  }

  inbox::expected<void> clear() override {
    return by_.run("ROLLBACK").and_then([this](const pg_result&) {
      return in_->clear();
    });
  }

  inbox::expected<std::size_t> left() override { return in_->left(); }
  std::optional<inbox::duration> server_cpu() override {
    return in_->server_cpu();
  }
  inbox::expected<facts> about() override { return in_->about(); }

private:
  std::shared_ptr<stage> in_;
  pg_link by_;
};

} // namespace

inbox::expected<std::shared_ptr<stage>> hold_snapshot(std::shared_ptr<stage> in,
                                                      const std::string& url) {
  auto by = pg_link::open(url);
  if (!by)
    return std::unexpected(by.error());
  if (auto quiet = by->run("SET client_min_messages = error"); !quiet)
    return std::unexpected(quiet.error());
  return std::make_shared<held_stage>(std::move(in), std::move(*by));
}

} // namespace bench
