#include "allocation_hook.hpp"

#include <atomic>
#include <cstdlib>
#include <new>

namespace {

std::atomic<std::uint64_t> made{0};
thread_local std::uint64_t made_here = 0;

void* count(std::size_t octets) {
  made.fetch_add(1, std::memory_order_relaxed);
  ++made_here;
  return std::malloc(octets == 0 ? 1 : octets);
}

void* counted_or_thrown(std::size_t octets) {
  if (auto* p = count(octets))
    return p;
  throw std::bad_alloc{};
}

} // namespace

namespace inbox::test {

std::uint64_t allocations_here() {
  return made_here;
}

std::uint64_t allocations_elsewhere() {
  return made.load() - made_here;
}

} // namespace inbox::test

// The replaceable functions, for the whole program; the others call these.
void* operator new(std::size_t octets) {
  return counted_or_thrown(octets);
}
void* operator new(std::size_t octets, const std::nothrow_t&) noexcept {
  return count(octets);
}
void operator delete(void* p) noexcept {
  std::free(p);
}
void operator delete(void* p, std::size_t) noexcept {
  std::free(p);
}
