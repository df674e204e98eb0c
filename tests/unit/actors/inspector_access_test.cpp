#define CAF_SUITE inspector_access
#include "inbox/test/unit.hpp"

#include <filesystem>

#include <caf/config_value.hpp>
#include <caf/cow_tuple.hpp>
#include <caf/uri.hpp>

#include "inbox/actors/inspected.hpp"

using nlohmann::json;

namespace {

struct price {
  int cents = 0;
};
struct only_a_field {
  int number = 0;
};
enum class weekday : std::uint8_t { monday, tuesday };

} // namespace

template <>
struct caf::inspector_access<price> {
  static bool apply(auto& f, price& x) {
    if (f.object(x).fields(f.field("cents", x.cents)) && x.cents >= 0)
      return true;
    f.emplace_error(caf::sec::invalid_argument, "negative");
    return false;
  }
};

template <>
struct caf::inspector_access<only_a_field> {
  static bool apply(auto& f, only_a_field& x) {
    return f.object(x).fields(f.field("value", x));
  }
};

template <>
struct caf::inspector_access<weekday> {
  static bool apply(auto& f, weekday& x) {
    return f.apply(
      [&x] { return x == weekday::tuesday; },
      [&x](bool is_tuesday) { x = static_cast<weekday>(is_tuesday); });
  }
};

namespace {

template <class T>
struct holder {
  T held{};

  friend bool inspect(auto& f, holder& x) {
    return f.object(x).fields(f.field("held", x.held));
  }
};

/// Reads a field and writes it again. Returns its JSON, or the error.
template <class T>
std::string rewritten(const char* field) {
  try {
    const json stored{{"held", json::parse(field)}};
    holder<T> value;
    inbox::detail::json_inspector{stored}.run(value);
    json written;
    inbox::detail::json_inspector{written}.run(value);
    return written.at("held").dump();
  } catch (const std::exception& error) {
    return error.what();
  }
}

template <class T>
void check_kept(std::initializer_list<const char*> fields) {
  for (const auto* field : fields)
    CAF_CHECK_EQUAL(rewritten<T>(field), std::string{field});
}

} // namespace

CAF_TEST(a URI is stored as its text) {
  check_kept<caf::uri>(
    {R"("https://example.org:8443/a%20b?page=2#top")", R"("")",
     R"("https://ada@[::1]/%C3%A4/a%2541?q=%26&r=%C3%A4")", R"("file:/a/b")"});
  CAF_CHECK_EQUAL(rewritten<caf::uri>(R"("no scheme")"),
                  "field held: it is not a URI");
}

CAF_TEST(a type with inspector_access is stored by its apply function) {
  check_kept<std::vector<std::optional<price>>>({R"([{"cents":5},null])"});
  CAF_CHECK_EQUAL(rewritten<price>(R"({"cents":-1})"),
                  "field held: the type's inspect function refuses the value");
}

CAF_TEST(a type that has another form keeps it) {
  check_kept<weekday>({"1"});
  check_kept<std::byte>({"7"});
  check_kept<caf::timespan>({"1500"});
  check_kept<std::filesystem::path>({R"("a/b")"});
}

CAF_TEST(an optional of a type without fields keeps whether it is set) {
  check_kept<std::optional<std::monostate>>({"{}", "null"});
}

CAF_TEST(an apply function that passes on its own value is refused) {
  CAF_CHECK(rewritten<only_a_field>(R"({"value":1})")
              .ends_with("define to_json and from_json for it"));
}

#if CAF_MAJOR_VERSION > 0

template <>
struct caf::inspector_access<std::unique_ptr<price>>
  : caf::optional_inspector_access<std::unique_ptr<price>> {};

CAF_TEST(custom optionals and variants are stored like the standard ones) {
  check_kept<std::unique_ptr<price>>({"null", R"({"cents":5})"});
  check_kept<caf::config_value>(
    {"[0,null]", "[1,42]", R"([7,[[6,"text"]]])", R"([8,[["key",[2,true]]]])"});
  CAF_CHECK_EQUAL(rewritten<caf::config_value>("[99,1]"),
                  "field held: the variant has no such alternative");
  check_kept<caf::cow_tuple<int, std::string>>({R"([1,"one"])"});
}

#endif
