#include "inbox/delivery/handler_adapt.hpp"

#include "inbox/delivery/delivery.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox {

namespace {

/// Octets kept of an exception's text: it goes into logs (B31).
constexpr std::size_t text_limit = 1000;

} // namespace

void stop_signal::request(stop_reason why) noexcept {
  if (why == stop_reason::cleaning_up && !accepts_cleanup_)
    return;
  // The first reason stays: it is the one the handler acts on.
  auto none = stop_reason::none;
  why_.compare_exchange_strong(none, why);
  source_.request_stop();
}

namespace detail {

failure exception_failure(errc code, std::string_view before) {
  const auto told = [code, before](std::string_view text) {
    return failure{code, std::string{before} + to_printable(text, text_limit)}
      .caused_by(std::current_exception());
  };
  try {
    throw;
  } catch (const std::exception& e) {
    return told(e.what());
  } catch (...) {
    return told("an exception that is not a std::exception");
  }
}

handled handler_threw() {
  return std::unexpected(
    exception_failure(errc::handler_failed, "the handler threw: "));
}

const row& row_of(const delivery& d) noexcept {
  return d.columns();
}

} // namespace detail

void context::report(job_progress progress) const {
  if (const auto& report = delivery_.of().on_progress)
    report(delivery_, std::move(progress));
}

std::string context::idempotency_key() const {
  return delivery_.idempotency_key();
}

std::uint64_t context::attempt() const noexcept {
  return delivery_.attempt().value_or(1);
}

value_view context::id() const noexcept {
  return delivery_.id();
}

value_view context::group() const noexcept {
  return delivery_.group();
}

value_view context::partition_key() const noexcept {
  return delivery_.partition_key();
}

const expected<header_map>& context::headers() const {
  if (!headers_)
    headers_ = delivery_.headers();
  return *headers_;
}

const row& context::columns() const noexcept {
  return delivery_.columns();
}

void context::after(outcome::kind end, std::function<void()> run) const {
  handler_scope::leave({delivery_.number(), end, std::move(run)});
}

std::vector<handled> batch_handler::operator()(
  std::span<const std::shared_ptr<const delivery>> rows,
  const std::shared_ptr<const stop_signal>& signal) const {
  auto answers = call(rows, signal);
  answers.resize(
    rows.size(),
    refuse(errc::handler_failed,
           "the batch handler set fewer outcomes than it got jobs"));
  return answers;
}

expected<std::span<const std::byte>>
input_of<std::span<const std::byte>>::read(const delivery& d) {
  const auto octets = d.payload();
  return std::span{reinterpret_cast<const std::byte*>(octets.data()),
                   octets.size()};
}

expected<std::string_view> input_of<std::string_view>::read(const delivery& d) {
  return d.payload();
}

expected<std::string> input_of<std::string>::read(const delivery& d) {
  return std::string{d.payload()};
}

expected<row> input_of<row>::read(const delivery& d) {
  return d.columns();
}

} // namespace inbox
