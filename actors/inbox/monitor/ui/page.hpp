#pragma once

#include <span>
#include <string_view>

namespace inbox::actors {

/// A file of the folder `page`, which the build puts into the library.
struct page_file {
  std::string_view name; ///< "page.css"
  std::string_view text;
};

std::span<const page_file> page_files() noexcept;

} // namespace inbox::actors
