#pragma once

#include <type_traits>

namespace inbox::detail {

/// What `Handle&&` deduces for a pointer that a call has returned, such as
/// `connection.get()`. The overloads that take `Target&` do not accept it.
template <class Handle>
concept temporary_handle = std::is_pointer_v<Handle>;

} // namespace inbox::detail
