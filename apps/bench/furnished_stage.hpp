#pragma once

#include "scenario.hpp"

namespace bench {

/// A stage where something more is done once its table is filled.
class furnished_stage final : public stage {
public:
  using step = std::function<inbox::expected<void>()>;

  /// @param undo removes what `more` made; empty if that goes with the table.
  furnished_stage(std::shared_ptr<stage> in, step more, step undo = {})
    : in_{std::move(in)}, more_{std::move(more)}, undo_{std::move(undo)} {}

  inbox::expected<void> fill(std::size_t rows) override {
    return in_->fill(rows).and_then(more_);
  }
  inbox::expected<void> clear() override {
    auto cleared = in_->clear();
    return undo_ ? cleared.and_then(undo_) : cleared;
  }
  inbox::expected<std::size_t> left() override { return in_->left(); }
  std::optional<inbox::duration> server_cpu() override {
    return in_->server_cpu();
  }
  inbox::expected<facts> about() override { return in_->about(); }

private:
  std::shared_ptr<stage> in_;
  step more_;
  step undo_;
};

} // namespace bench
