#pragma once

#include <memory>
#include <optional>
#include <utility>

#include "inbox/statements/dialect.hpp"
#include "inbox/table/own_dialect.hpp"

namespace inbox::sql {

/// The statements of `Base`, except those that a custom dialect writes.
template <class Base>
class spoken_dialect final : public Base {
public:
  template <class... Args>
  explicit spoken_dialect(dialect_words words, Args... args)
    : Base{args...}, words_{std::move(words)} {}

  [[nodiscard]] expected<shared_statements>
  build(const subscription& queue) const override {
    return written_by(words_, queue).and_then([this](const subscription& own) {
      return this->Base::build(own);
    });
  }

private:
  dialect_words words_;
};

/// The dialect of a pool: `Base`, or a custom dialect over it.
template <class Base, class... Args>
std::unique_ptr<const dialect>
make_dialect(const std::optional<dialect_words>& words, Args... args) {
  if (words)
    return std::make_unique<spoken_dialect<Base>>(*words, args...);
  return std::make_unique<Base>(args...);
}

} // namespace inbox::sql
