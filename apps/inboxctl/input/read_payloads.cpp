#include "input/read_payloads.hpp"

#include <cerrno>
#include <cstring>
#include <format>
#include <vector>

#include <fcntl.h>
#include <poll.h>

#include "octets.hpp"
#include "program/descriptor.hpp"
#include "progress.hpp"

namespace inboxctl {

using inbox::errc;
using inbox::expected;

namespace {

auto unreadable_input() {
  return inbox::refuse(errc::statement,
                       std::string{"cannot be read: "} + std::strerror(errno));
}

expected<void> parse_stream(int input, payload_parser& parser) {
  std::vector<char> buffer(std::size_t{64} << 10U);
  for (;;) {
    const auto count = ::read(input, buffer.data(), buffer.size());
    if (count == 0)
      return parser.finish();
    if (count < 0 && errno != EINTR && errno != EAGAIN)
      return unreadable_input();
    // The parent process may have made standard input non-blocking.
    if (pollfd readable{.fd = input, .events = POLLIN, .revents = 0}; count < 0)
      poll(&readable, 1, -1);
    else if (auto added = parser.add(
               {buffer.data(), static_cast<std::size_t>(count)});
             !added)
      return added;
  }
}

expected<void> parse_source(const payload_source& source,
                            payload_parser& parser) {
  if (source.text)
    return parser.add(*source.text).and_then([&] { return parser.finish(); });
  if (source.file.empty())
    return parse_stream(STDIN_FILENO, parser);
  const descriptor file{open(source.file.c_str(), O_RDONLY | O_CLOEXEC)};
  if (!file.is_open())
    return unreadable_input();
  return parse_stream(file.number(), parser);
}

expected<spool> spool_payloads(const payload_source& source,
                               std::optional<iconv_decoder> decoder,
                               const reporter& output) {
  spool payloads;
  progress shown{output, "lines read", 0};
  const auto keep = [&](std::string_view payload, std::uint64_t line) {
    if (source.format != input_format::whole)
      shown.at(line);
    return payloads.add(payload, line);
  };
  try {
    payload_parser parser{source.format, source.max_size, keep,
                          std::move(decoder)};
    return parse_source(source, parser).transform([&] {
      return std::move(payloads);
    });
  } catch (const std::bad_alloc&) {
    return inbox::refuse(
      errc::too_large,
      std::format("memory ran out before a payload reached the limit of {} "
                  "(--max-payload-size); use smaller payloads or more memory",
                  size_text(source.max_size)));
  }
}

} // namespace

expected<spool> read_payloads(const payload_source& source,
                              const reporter& output) {
  std::optional<iconv_decoder> decoder;
  if (source.encoding) {
    auto opened = iconv_decoder::open(*source.encoding);
    if (!opened)
      return std::unexpected{std::move(opened.error())};
    decoder = std::move(*opened);
  }
  const auto name = source.text           ? "--payload"
                    : source.file.empty() ? "standard input"
                                          : source.file;
  return spool_payloads(source, std::move(decoder), output)
    .transform_error([&](const auto& error) {
      return inbox::failure{error.code(), name + ": " + error.message()};
    });
}

} // namespace inboxctl
