#define CAF_SUITE mysql_lock_limit
#include "inbox/test/unit.hpp"

#include "inbox/mysql/lock_limit.hpp"

using namespace inbox;
using namespace inbox::mysql;

namespace {

server server_of(product which) {
  server peer;
  peer.which = which;
  return peer;
}

failure server_error(const char* number) {
  return failure{errc::busy, "no"}.with_native("MySQL " + std::string{number});
}

lock_limit short_limit() {
  lock_limit limit;
  limit.set(25ms);
  limit.set_id_index("`jobs`", "`id`", "`PRIMARY`");
  return limit;
}

} // namespace

CAF_TEST(the setting is sent only when it changes and is then restored) {
  const auto peer = server_of(product::mariadb);
  lock_limit limit;
  CAF_CHECK(limit.take_change(peer).empty());
  limit.set(25ms);
  CAF_CHECK(limit.take_change(peer).starts_with("SET @inbox_row_wait = "));
  limit.set(5ms);
  CAF_CHECK(limit.take_change(peer).empty());
  limit.set(std::nullopt);
  CAF_CHECK(limit.take_change(peer).starts_with(
    "SET innodb_lock_wait_timeout = CAST(@inbox_row_wait"));
}

CAF_TEST(a statement that must not wait names the index of its ids) {
  auto limit = short_limit();
  const auto peer = server_of(product::mysql);
  constexpr auto query = "SELECT 1 FROM `jobs` WHERE `id` IN (?) FOR UPDATE";
  CAF_CHECK_EQUAL(limit.without_waiting(query, peer).value_or(""),
                  "SELECT 1 FROM `jobs` FORCE INDEX (`PRIMARY`) WHERE `id` IN "
                  "(?) FOR UPDATE NOWAIT");
  CAF_CHECK(limit.forget_missing_index(query, server_error("1176")));
  CAF_CHECK_EQUAL(limit.without_waiting(query, peer).value_or(""),
                  std::string{query} + " NOWAIT");
  limit.set(1s);
  CAF_CHECK(!limit.without_waiting(query, peer));
}

CAF_TEST(only a statement that was undone by itself is repeated) {
  const auto limit = short_limit();
  auto peer = server_of(product::mariadb);
  const auto timeout = server_error("1205");
  CAF_CHECK(limit.patience("UPDATE jobs SET a = 1", timeout, peer) == 25ms);
  for (const auto* text : {"COMMIT", "CALL finish(?)"})
    CAF_CHECK(limit.patience(text, timeout, peer) == 0ms);
  peer.rolls_back_on_timeout = true;
  CAF_CHECK(limit.patience("UPDATE jobs SET a = 1", timeout, peer) == 0ms);
}
