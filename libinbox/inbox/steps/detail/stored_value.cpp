#include "inbox/steps/detail/stored_value.hpp"

#include "inbox/commit/durable/actor_mail.hpp"

namespace inbox::detail {

nlohmann::json write_failure(const failure& why) {
  auto stored = error_result(why);
  stored["error"] = why.message();
  return stored;
}

failure read_failure(const nlohmann::json& stored) {
  failure why{static_cast<errc>(stored.at("code").get<int>()),
              stored.at("error").get<std::string>()};
  const auto fate = stored.value("fate", static_cast<int>(why.fate()));
  return std::move(why)
    .with_native(stored.value("refusal_code", ""))
    .with_fate(static_cast<request_fate>(fate));
}

} // namespace inbox::detail
