#pragma once

#include <functional>
#include <string>

#include "inbox/values/error.hpp"

namespace inbox {

/// Returns the current password or token. It is called for every new
/// connection, on the thread that connects, and so on several threads at once.
/// No timeout interrupts it.
///
/// An error or an exception fails that connection with `errc::connect`, which
/// is retried; only `errc::login_refused` keeps its code. An error's message is
/// logged. An exception's text is not, because it may quote the secret.
using password_source = std::function<expected<std::string>()>;

/// Reads the file at every call. The password is its only line, without line
/// breaks and a byte order mark. Spaces are part of the password.
password_source password_from_file(std::string path);

} // namespace inbox
