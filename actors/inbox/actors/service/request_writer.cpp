#include "inbox/actors/service/request_writer.hpp"

namespace inbox::actors {

namespace {

/// Reports the first failure of several writes, when the last one lets go of
/// it.
class joined_result {
public:
  explicit joined_result(request_writer::callback done)
    : done_{std::move(done)} {}
  ~joined_result() { done_(std::move(result_)); }
  joined_result(const joined_result&) = delete;
  joined_result& operator=(const joined_result&) = delete;

  void add(expected<void> result) {
    const std::lock_guard lock{mutex_};
    if (result_)
      result_ = std::move(result);
  }

private:
  request_writer::callback done_;
  std::mutex mutex_;
  expected<void> result_;
};

} // namespace

void request_writer::write(expected<staged_message> staged, callback done) {
  if (!staged)
    return done(std::unexpected(std::move(staged.error())));
  if (!staged->queue)
    return run_user_code(
      [send = std::move(staged->send)](callback sent) { sent(send()); },
      std::move(done));
  auto on_written =
    [self = shared_from_this(), done = std::move(done),
     record_id = std::move(staged->record_id),
     next = std::move(staged->forward)](expected<std::vector<row_id>> ids) {
      if (!record_id)
        return done(ids.transform([](const auto&) {}));
      const auto id = record_id(std::move(ids));
      if (!id || !next)
        return done(id.transform([](const auto&) {}));
      self->run_user_code(
        [self, next, id](callback sent) {
          self->forward(next(*id), std::move(sent));
        },
        done);
    };
  std::vector<new_row> rows;
  rows.push_back(std::move(staged->row));
  (staged->record_writer ? staged->record_writer : jobs_)
    ->add(std::move(staged->queue), std::move(rows), std::move(on_written));
}

void request_writer::forward(recorded_message recorded, callback done) {
  write(std::move(recorded.next),
        [conclude = std::move(recorded.conclude), done = std::move(done)](
          expected<void> sent) { done(conclude(std::move(sent))); });
}

void request_writer::publish_through_layers(outgoing message, bool batches,
                                            callback done) {
  run_user_code(
    [this, message = std::move(message), batches](callback sent) {
      if (batches)
        batch_through_layers(message, std::move(sent));
      else
        sent(publisher_(message));
    },
    std::move(done));
}

void request_writer::batch_through_layers(const outgoing& message,
                                          callback done) {
  const auto result = std::make_shared<joined_result>(std::move(done));
  const publisher next{
    [self = shared_from_this(),
     weak = std::weak_ptr{result}](const outgoing& passed) -> expected<void> {
      const auto joined = weak.lock();
      if (!joined)
        return refuse(errc::closed, "with batches_through_layers, a layer must "
                                    "pass a message on before it returns");
      return self->stage(passed).transform([&](staged_message staged) {
        self->write(std::move(staged),
                    std::bind_front(&joined_result::add, joined));
      });
    }};
  result->add(wrap(layers_, next)(message));
}

void request_writer::run_user_code(std::function<void(callback)> work,
                                   callback done) {
  const auto posted = thread_.post([self = shared_from_this(),
                                    work = std::move(work),
                                    done = std::move(done)] {
    // The message's record may be committed, and then it is sent later.
    if (self->is_closed_)
      return done(std::unexpected(stopped_during_request()));
    work(done);
  });
  if (!posted)
    on_death_(posted.error());
}

} // namespace inbox::actors
