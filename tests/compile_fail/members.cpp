#include "job.hpp"

struct invoice {
  std::int64_t number;
  std::string customer;
  std::int64_t cents;
};

consteval auto inbox_table(std::type_identity<invoice>) {
  using namespace inbox::role;
  return inbox::describe<invoice, "invoices">(id<&invoice::number>(),
                                              data<&invoice::customer>());
}

// refused: inbox: the description leaves out a member of the struct, whose
// value would be lost; name it as data<&row::member>(), or as
// unstored<&row::member>()
const auto forgotten = inbox::to_table<invoice>();

struct cached {
  std::int64_t number;
  std::optional<std::string> customer;
  char raw[8];
};

consteval auto inbox_table(std::type_identity<cached>) {
  using namespace inbox::role;
  return inbox::describe<cached, "invoices">(
    id<&cached::number>(), data<&cached::customer>(), unstored<&cached::raw>());
}

const auto accepted = inbox::to_table<cached>();

struct reminder {
  invoice of;
  invoice before;
};

// refused: inbox::role::flatten: a member of the struct is left out; name it as
// data<&T::member>() or unstored<&T::member>()
constexpr auto partly = inbox::role::flatten<&reminder::of>(
  inbox::role::data<&invoice::number>());

// refused: inbox::role::flatten: the member is a struct, and each argument
// names a member of that struct
constexpr auto foreign = inbox::role::flatten<&reminder::before>(
  inbox::role::data<&cached::number>());
