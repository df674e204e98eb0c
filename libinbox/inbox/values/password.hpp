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

/// Reads a secret or a token from a file or a pipe. It is the only line of
/// UTF-8 text that is not blank, without a byte order mark and surrounding
/// spaces.
/// @returns `errc::invalid_setting`. The message has the path and the cause,
/// and
///          nothing of the contents.
expected<std::string> read_secret_file(const std::string& path);

/// Reads a regular file at every call, as `read_secret_file` does. Spaces are
/// part of the password, and an error is `errc::login_refused`.
password_source password_from_file(std::string path);

} // namespace inbox
