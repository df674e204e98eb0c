#include "inbox/settings/ingest.hpp"

namespace inbox::settings {

expected<configured_ingest> read_ingest(section& in, configuration& config) {
  configured_ingest made;
  made.source.topic = made.queue = made.settings.name = in.key();
  made.where = in.where("from");
  in.read("from", made.from);
  in.read("topic", made.source.topic);
  in.read("group", made.source.group);
  in.read("timeout", made.source.timeout, std::chrono::milliseconds{1});
  in.read("queue", made.queue);
  in.read("batch", made.settings.batch, 1);
  in.read("keep_ids", made.settings.keep_ids, std::chrono::seconds{1});
  in.read("skip_rejected", made.settings.skip_rejected);
  in.read("id_header", made.settings.id_header);
  if (auto read = in.finish(); !read)
    return std::unexpected(std::move(read.error()));
  if (made.from.empty())
    in.refuse("from", "from is missing; name the broker, as in from = "
                      "\"nats://localhost:4222\"");
  if (made.settings.batch > max_ingest_batch)
    in.refuse("batch",
              "batch is " + std::to_string(max_ingest_batch) + " at most");
  for (const auto& other : config.ingests)
    if (other.from == made.from && other.source.topic == made.source.topic
        && other.source.group == made.source.group && other.queue != made.queue)
      in.refuse("group", "[ingest." + other.settings.name
                           + "] reads the same topic in the same group, so "
                             "each queue would get only some of the messages; "
                             "set another group, or on RabbitMQ another topic");
  if (!config.declare(made.queue))
    in.refuse("queue",
              "the file does not describe the queue \"" + made.queue
                + "\"; set queue to the one that gets the messages",
              errc::unknown_queue);
  return in.finish().transform([&made] { return std::move(made); });
}

} // namespace inbox::settings
