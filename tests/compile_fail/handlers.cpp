#include <type_traits>

#include "inbox/handler.hpp"

struct mail {
  int number = 0;
};

void send(const nlohmann::json&);
void send_all(inbox::batch<mail>&);

// Without "inbox/json.hpp", which would read both.

// refused: inbox: a handler that takes JSON, or a struct read from it, needs
// #include "inbox/json.hpp"
const auto json = inbox::adapt(send);

// refused: inbox: a handler that takes JSON, or a struct read from it, needs
// #include "inbox/json.hpp"
const auto structs = inbox::adapt(send_all);

struct shop_db {
  static constexpr std::string_view name = "shop";
};

template <>
struct inbox::client_of<shop_db> {
  using type = int;
  using connection = int;
};

void ask_twice(std::string_view, inbox::client<shop_db>&,
               inbox::client<shop_db>&);
void ask_unknown(std::string_view, inbox::client<inbox::postgres_db>&);
void write_all(inbox::batch<std::string>&, inbox::transaction<shop_db>&);
void ask_for_all(inbox::batch<std::string>&, inbox::client<shop_db>&);

// refused: inbox: a handler takes its input and then, in any order,
// inbox::context&, inbox::transaction<Db>&, one inbox::client<Db>& and ..
const auto twice = inbox::adapt(ask_twice);

// Without "inbox/postgres/transaction.hpp".

// refused: inbox: a handler takes its input and then, in any order,
// inbox::context&, inbox::transaction<Db>&, one inbox::client<Db>& and ..
const auto unknown = inbox::adapt(ask_unknown);

// refused: inbox: a handler of inbox::batch takes nothing else but one
// inbox::client<Db>& and const inbox::publisher&
const auto batch_writes = inbox::adapt(write_all);

const auto accepted = inbox::adapt(ask_for_all);

struct origin {
  std::string tenant;
  int order = 0;
};

// refused: inbox::describe_headers: a member is left out; name it as
// header<&T::member>() or unstored<&T::member>()
constexpr auto left_out = inbox::describe_headers<origin>(
  inbox::role::header<&origin::tenant>());

// refused: inbox::describe_headers: each argument is header<&T::member>() for a
// type that inbox::column keeps, or unstored<&T::member>()
constexpr auto foreign = inbox::describe_headers<origin>(
  inbox::role::header<&mail::number>());
