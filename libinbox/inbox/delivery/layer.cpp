#include "inbox/delivery/layer.hpp"

#include <ranges>

#include "inbox/delivery/argument.hpp"

namespace inbox {

namespace {

handled call(const handler_layer& layer, const delivery& d, context& about,
             const handler& next) {
  try {
    return layer(d, about, next);
  } catch (...) {
    return detail::handler_threw();
  }
}

/// The rows of one call on their way through the layers.
class passing_batch {
public:
  passing_batch(const std::vector<handler_layer>& layers,
                const batch_handler& to,
                std::span<const std::shared_ptr<const delivery>> rows,
                const std::shared_ptr<const stop_signal>& signal)
    : layers_{layers},
      to_{to},
      rows_{rows},
      signal_{signal},
      answers_(rows.size(), handled{ack()}) {}

  std::vector<handled> run() && {
    pass_from(0);
    return std::move(answers_);
  }

private:
  /// Where one row is: in front of which layer.
  struct place {
    passing_batch* batch;
    std::size_t row;
    std::size_t layer;
  };

  /// A row that a layer keeps back must not keep those behind it.
  void pass_from(std::size_t row) {
    if (row == rows_.size())
      return call_handler();
    context about{*rows_[row], signal_};
    answers_[row] = enter({this, row, 0}, *rows_[row], about);
    if (!is_called_)
      pass_from(row + 1);
  }

  handled enter(const place& at, const delivery& d, context& about) {
    if (at.layer == layers_.size())
      return reach(at.row);
    const place behind{this, at.row, at.layer + 1};
    const handler next{[&behind](const delivery& of, context& with) {
      return behind.batch->enter(behind, of, with);
    }};
    return call(layers_[at.layer], d, about, next);
  }

  /// The row goes to the handler, once, after all behind it have passed.
  handled reach(std::size_t row) {
    if (!is_called_) {
      passed_.push_back(row);
      pass_from(row + 1);
    }
    return answers_[row];
  }

  void call_handler() {
    is_called_ = true;
    if (passed_.empty())
      return;
    std::vector<std::shared_ptr<const delivery>> rows;
    for (const auto row : passed_)
      rows.push_back(rows_[row]);
    auto answers = to_(rows, signal_);
    for (std::size_t i = 0; i < passed_.size(); ++i)
      answers_[passed_[i]] = std::move(answers[i]);
  }

  const std::vector<handler_layer>& layers_;
  const batch_handler& to_;
  std::span<const std::shared_ptr<const delivery>> rows_;
  const std::shared_ptr<const stop_signal>& signal_;
  std::vector<handled> answers_;
  std::vector<std::size_t> passed_; ///< rows for the handler, in their order
  bool is_called_ = false;
};

} // namespace

publisher wrap(const std::vector<publish_layer>& layers, publisher to) {
  for (const auto& layer : layers | std::views::reverse)
    to = publisher{
      [layer, next = std::move(to)](const outgoing& message) -> expected<void> {
        try {
          return layer(message, next);
        } catch (...) {
          return std::unexpected(detail::exception_failure(
            errc::handler_failed, "a layer around the publisher threw: "));
        }
      }};
  return to;
}

handler wrap(const std::vector<handler_layer>& layers, handler to) {
  for (const auto& layer : layers | std::views::reverse) {
    const auto needs = to.needs();
    to = handler{
      [layer, next = std::move(to)](const delivery& d, context& about) {
        return call(layer, d, about, next);
      },
      needs};
  }
  return to;
}

batch_handler wrap(const std::vector<handler_layer>& layers, batch_handler to) {
  if (layers.empty())
    return to;
  to.call = [layers, to](auto rows, const auto& signal) {
    return passing_batch{layers, to, rows, signal}.run();
  };
  return to;
}

} // namespace inbox
