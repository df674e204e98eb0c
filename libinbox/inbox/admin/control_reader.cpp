#include "inbox/admin/control_reader.hpp"

#include <algorithm>

namespace inbox {

namespace {

constexpr duration after_refusal = 1min;

bool steers(const control_line& line) {
  return line.kind == control_line::pause || line.kind == control_line::cancel;
}

} // namespace

expected<std::vector<control_line>> control_reader::read(connection& on,
                                                         instant now) {
  using lines = std::vector<control_line>;
  if (refused_ && now < rests_until_)
    return tl::make_unexpected(*refused_);
  refused_.reset();
  auto found = (is_there_ ? expected<bool>{true} : table_.exists(on))
                 .and_then([&](bool there) {
                   is_there_ = there;
                   return there ? table_.read(on) : expected<lines>{};
                 });
  was_calm_ = found && std::ranges::none_of(*found, steers);
  if (found)
    return found;
  is_there_ = false;
  if (found.error().code() == errc::statement) {
    refused_ = found.error();
    rests_until_ = now + after_refusal;
  }
  return found;
}

const statement* control_reader::probe() const noexcept {
  if (!was_calm_)
    return nullptr;
  return is_there_ ? &steering_lookup_ : &lookup_;
}

} // namespace inbox
