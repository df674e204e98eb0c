#define CAF_SUITE inspected_json
#include "inbox/test/unit.hpp"

#include <set>

#include "inbox/test/shop_types.hpp"

using namespace inbox;
using nlohmann::json;

namespace {

enum class colour : std::uint8_t { red, green };

/// In the style of CAF 0.17.
struct everything {
  double ratio = 0;
  std::uint64_t hash = 0;
  colour paint{};
  std::vector<bool> flags{};
  std::map<int, std::vector<test::order>> orders{};
  std::set<std::string> tags{};
  std::array<std::int8_t, 2> point{};
  std::variant<int, test::receipt> either{};
  caf::timestamp due{};
  std::optional<test::receipt> paid{};

  friend bool operator==(const everything&, const everything&) = default;
};

template <class Inspector>
typename Inspector::result_type inspect(Inspector& f, everything& x) {
  return f(x.ratio, x.hash, x.paint, x.flags, x.orders, x.tags, x.point,
           x.either, x.due, x.paid);
}
INBOX_JSON_FROM_INSPECT(everything)

/// In the style of CAF 1.x.
struct parcel {
  std::uint8_t weight = 0;
  std::string item{};
  std::string carrier{};
  std::optional<std::string> note{};
  bool is_loaded = false;
};

template <class Inspector>
bool inspect(Inspector& f, parcel& x) {
  const auto set_item = [&x](std::string item) {
    x.item = std::move(item);
    return !x.item.empty();
  };
  return f.object(x)
    .on_load([&x] { return x.is_loaded = true; })
    .fields(f.field("weight", x.weight).invariant([](int n) { return n > 0; }),
            f.field(
              "item", [&x] { return x.item; }, set_item),
            f.field("carrier", x.carrier).fallback("post"),
            f.field("note", x.note));
}
INBOX_JSON_FROM_INSPECT(parcel)

std::string error_of(const std::function<void()>& convert) {
  try {
    convert();
  } catch (const std::exception& error) {
    return error.what();
  }
  return {};
}

} // namespace

CAF_TEST(every kind of field has a fixed form and is read back exactly) {
  const everything value{.ratio = 1.23456789e-7,
                         .hash = UINT64_MAX,
                         .paint = colour::green,
                         .flags = {true, false},
                         .orders = {{3, {{.number = 7, .item = "a\vb"}}}},
                         .tags = {"x"},
                         .point = {-1, 1},
                         .either = test::receipt{2},
                         .due = caf::timestamp{caf::timespan{5}},
                         .paid = test::receipt{9}};
  const auto* stored = R"([1.23456789e-07,18446744073709551615,1,[true,false],)"
                       R"([[3,[[7,"a\u000bb"]]]],["x"],[-1,1],[1,[2]],5,[9]])";
  CAF_CHECK_EQUAL(json(value).dump(), stored);
  CAF_CHECK(json::parse(stored).get<everything>() == value);
  CAF_CHECK(json(everything{}).get<everything>() == everything{});
}

CAF_TEST(named fields are read from an older and a newer type) {
  for (const auto* stored :
       {R"({"weight":2,"item":"book","later":1})", R"([2,"book"])"}) {
    const auto read = json::parse(stored).get<parcel>();
    CAF_CHECK(read.is_loaded);
    CAF_CHECK_EQUAL(
      json(read).dump(),
      R"({"carrier":"post","item":"book","note":null,"weight":2})");
  }
}

CAF_TEST(a value that does not fit is refused with the name of its field) {
  for (const auto* stored : {"{}", "[]", "null", "[0]", "[257]", "[-1]",
                             "[1.5]", "[true]", R"(["1"])"})
    CAF_CHECK(error_of([stored] {
                json::parse(stored).get<parcel>();
              }).starts_with("field weight: "));
  CAF_CHECK(error_of([] {
              json{1, ""}.get<parcel>();
            }).starts_with("field item: "));
  CAF_CHECK_EQUAL(error_of([] {
                    json{0, -1}.get<everything>();
                  }),
                  "field 1: the number does not fit its type");
  CAF_CHECK_EQUAL(error_of([] { return json(everything{.ratio = NAN}); }),
                  "field 0: the number is not finite");
}
