#pragma once

#include "inbox/actors/counters.hpp"

namespace inbox {

/// The unit that follows a metric's name; empty if the name ends with it.
inline std::string_view exported_unit(const queue_figure& figure) {
  if (figure.name.ends_with(figure.unit))
    return {};
  return figure.unit == "microseconds" ? "seconds" : figure.unit;
}

inline double exported_value(const queue_figure& figure,
                             const queue_snapshot& queue) {
  const auto value = static_cast<double>(queue.*figure.value);
  return figure.unit == "microseconds" ? value / 1e6 : value;
}

} // namespace inbox
