#include "inbox/values/row.hpp"

#include <algorithm>
#include <numeric>

namespace inbox {

row_set::builder::builder(std::vector<std::string> columns)
  : set_{std::make_shared<row_set>()} {
  set_->columns_ = std::move(columns);
}

void row_set::builder::reserve(std::size_t rows, std::size_t octets) {
  set_->cells_.reserve(rows * set_->columns_.size());
  set_->octets_.reserve(octets);
}

void row_set::builder::add(const value_view& v) {
  // Filled in place: copying a cell that was just written stalls the CPU.
  auto& added = set_->cells_.emplace_back();
  added.kind = v.kind_;
  added.number = v.number_;
  if (holds_octets(v.kind_)) {
    added.number = static_cast<std::int64_t>(set_->octets_.size());
    added.length = v.octets_.size();
    set_->octets_.append(v.octets_);
  }
  if (++in_row_ < set_->columns_.size())
    return;
  in_row_ = 0;
  ++set_->rows_;
}

void row_set::builder::sort(
  const std::function<bool(std::size_t, std::size_t)>& before) {
  std::vector<std::size_t> order(set_->rows_);
  std::iota(order.begin(), order.end(), std::size_t{0});
  if (std::is_sorted(order.begin(), order.end(), before))
    return;
  std::stable_sort(order.begin(), order.end(), before);
  std::vector<cell> sorted;
  sorted.reserve(set_->cells_.size());
  const auto width = static_cast<std::ptrdiff_t>(set_->columns_.size());
  for (const auto from : order) {
    const auto first = set_->cells_.begin()
                       + static_cast<std::ptrdiff_t>(from) * width;
    sorted.insert(sorted.end(), first, first + width);
  }
  set_->cells_ = std::move(sorted);
}

std::size_t row_set::builder::size() const noexcept {
  return set_->size();
}

value_view row_set::builder::at(std::size_t row,
                                std::size_t column) const noexcept {
  return set_->at(row, column);
}

shared_rows row_set::builder::finish() && {
  return std::move(set_);
}

std::optional<std::size_t> row::find(std::string_view name) const noexcept {
  for (std::size_t i = 0; i < size(); ++i)
    if (set_->columns()[i] == name)
      return i;
  return std::nullopt;
}

} // namespace inbox
