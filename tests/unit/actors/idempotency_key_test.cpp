#define CAF_SUITE idempotency_key
#include "inbox/test/deliveries.hpp"

#include "inbox/actors/job_info.hpp"
#include "inbox/delivery/context.hpp"

using namespace inbox;

namespace {

delivery job_with(value id, value created_at, const char* payload = "x") {
  return test::deliver(test::jobs({{column_role::id, column_type::unknown},
                                   {column_role::created_at, column_type::time},
                                   {column_role::payload, column_type::text}}),
                       {std::move(id), std::move(created_at), payload});
}

} // namespace

CAF_TEST(the key has the queue and the id and the creation time) {
  const auto job = job_with("a_b.c", time_point{2s});
  CAF_CHECK_EQUAL(job.idempotency_key(),
                  "job_" + job.of().name + "_a-5fb-2ec_2000000");
}

CAF_TEST(the payload tells jobs apart that have no creation time) {
  CAF_CHECK_NOT_EQUAL(job_with(7, {}, "ada").idempotency_key(),
                      job_with(7, {}, "bob").idempotency_key());
}

CAF_TEST(functions and actors get the same key) {
  for (const auto& job :
       {job_with(std::string(900, 'a'), time_point{2s}), job_with(7, {})}) {
    CAF_CHECK_EQUAL(context(job, nullptr).idempotency_key(),
                    job.idempotency_key());
    CAF_CHECK_EQUAL(job_info::of(message::of(job), nullptr).idempotency_key,
                    job.idempotency_key());
  }
}

CAF_TEST(the key reaches a remote actor and leaves the headers unchanged) {
  job_info sent{.headers = {{"lang", "en"}}, .idempotency_key = "key"};
  caf::actor_system_config config;
  caf::actor_system system{config};
  caf::binary_serializer::container_type bytes;
  job_info received;
  caf::binary_serializer writer{system, bytes};
  std::ignore = inspect(writer, sent);
  caf::binary_deserializer reader{system, bytes};
  std::ignore = inspect(reader, received);
  CAF_CHECK_EQUAL(received.idempotency_key, "key");
  CAF_CHECK(received.headers == sent.headers);
}
