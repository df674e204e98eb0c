#include "inbox/actors/writer/write_transaction.hpp"

#include "inbox/actors/writer/shared_write.hpp"

namespace inbox::actors {

failure writer_closed() {
  return {errc::closed, "nothing was written, because the writer has stopped"};
}

void answer(write_request& request, expected<std::vector<row_id>> result) {
  const auto done = std::exchange(request.done, nullptr);
  if (!done)
    return;
  done(std::move(result).transform_error([&request](failure why) {
    if (!request.signal)
      why = of_insert(std::move(why), request.queue->description);
    return failure{std::move(why).in_subscription(request.queue->name)};
  }));
}

write_transaction::~write_transaction() {
  // An error that one request has caused says nothing about the others.
  const bool is_final = error
                        && (error->suspects == 0 || batch.requests.size() == 1);
  for (auto& request : batch.requests)
    if (!error && !request.is_skipped)
      answer(request, std::move(request.ids));
    else
      answer(request,
             std::unexpected(is_final ? error->cause : writer_closed()));
}

void write_transaction::run(connection& database,
                            const job_writer& jobs) noexcept {
  auto& first = batch.requests.front();
  try {
    error = batch.mode == write_backlog::kind::waiting || first.is_blocking
              ? write_alone(database, jobs, first, batch.lock_wait)
              : write_together(database, jobs, batch.requests);
  } catch (...) {
    database.interrupt();
    error = write_failure{.cause = inbox::detail::exception_failure(
                            errc::outcome_unknown, "the write threw: ")};
  }
}

} // namespace inbox::actors
