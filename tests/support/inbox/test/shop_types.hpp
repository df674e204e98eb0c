#pragma once

// Job types as a CAF application defines them.

#include <caf/type_id.hpp>

#include "inbox/actors/inspected.hpp"
#include "inbox/actors/message.hpp"

namespace inbox::test {

struct order {
  static constexpr std::string_view message_name = "order";
  std::int64_t number = 0;
  std::string item{};

  friend bool operator==(const order&, const order&) = default;

  template <class Inspector>
  friend auto inspect(Inspector& f, order& x) {
    return inspect_fields(f, "order", x.number, x.item);
  }
};
INBOX_JSON_FROM_INSPECT(order)

struct receipt {
  static constexpr std::string_view message_name = "receipt";
  std::int64_t number = 0;

  friend bool operator==(const receipt&, const receipt&) = default;

  template <class Inspector>
  friend auto inspect(Inspector& f, receipt& x) {
    return inspect_fields(f, "receipt", x.number);
  }
};
INBOX_JSON_FROM_INSPECT(receipt)

struct till_total {
  static constexpr std::string_view message_name = "total";
  static constexpr bool is_query = true;

  template <class Inspector>
  friend auto inspect(Inspector& f, till_total& /*x*/) {
    return inspect_fields(f, "till_total");
  }
};

} // namespace inbox::test

CAF_BEGIN_TYPE_ID_BLOCK(test_shop, caf::first_custom_type_id)
CAF_ADD_TYPE_ID(test_shop, (inbox::test::order))
CAF_ADD_TYPE_ID(test_shop, (inbox::test::receipt))
CAF_ADD_TYPE_ID(test_shop, (inbox::test::till_total))
CAF_ADD_TYPE_ID(test_shop, (std::vector<inbox::test::order>))
#if CAF_MAJOR_VERSION > 0 // built into 0.17
CAF_ADD_TYPE_ID(test_shop, (std::vector<std::string>))
#endif
CAF_END_TYPE_ID_BLOCK(test_shop)

namespace inbox::test {

/// Registers these types and the library's.
inline caf::actor_system_config&
configure_shop(caf::actor_system_config& config) {
  configure(config);
  add_types<caf::id_block::test_shop>(config);
  return config;
}

} // namespace inbox::test
