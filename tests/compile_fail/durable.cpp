#include "inbox/durable.hpp"

struct ping {
  static constexpr std::string_view message_name = "ping";
};
struct same_name : ping {};
struct nameless {};
struct unhandled {
  static constexpr std::string_view message_name = "unhandled";
};
struct not_json : ping {
  int number = 0;
};
struct bad_reply : ping {};

struct actor {
  int count = 0;
  NLOHMANN_DEFINE_TYPE_INTRUSIVE(actor, count)

  void on(ping);
  void on(nameless, inbox::effects&);
  void on(inbox::effects&, unhandled);
  not_json on(bad_reply);
};

struct sender : actor {
  void on_failed(int);
};

struct changing_query : ping {
  static constexpr bool is_query = true;
};
struct wants_text : ping {
  using result_type = std::string;
};

struct dependent : actor {
  using dependencies_type = int;
};
struct lacks_handler : actor {
  using internal_messages = inbox::message_list<unhandled>;
};

const inbox::durable<actor, ping> accepted{"actors"};

#ifdef INBOX_REFUSED_CASES
// refused: inbox: an actor's state needs a public on(Message) or
const inbox::durable<actor, unhandled> first{"actors"};
// refused: inbox: an actor's message needs a stored name
const inbox::durable<actor, nameless> second{"actors"};
// refused: inbox: two messages of an actor have the same message_name
const inbox::durable<actor, ping, same_name> third{"actors"};
// refused: inbox: an actor's message needs to_json and from_json
const inbox::durable<actor, not_json> fourth{"actors"};
// refused: inbox: an actor's on() returns void, a type with to_json
const inbox::durable<actor, bad_reply> fifth{"actors"};
// refused: inbox: this actor does not take that message
const auto sixth = accepted.to_message("ada", unhandled{});
// refused: inbox: write void on_failed(const inbox::failed_message&
const inbox::durable<sender, ping> seventh{"actors"};
// refused: inbox: the handler of a query is on(Message) const
const inbox::durable<actor, changing_query> eighth{"actors"};
// refused: inbox: this state has a dependencies_type
const auto ninth = inbox::durable<dependent, ping>{"actors"}.to_handler();
// refused: inbox: an internal message needs a public on(Message)
const auto tenth = inbox::durable<lacks_handler, ping>{"actors"}.to_handler();
// refused: inbox: the continuation's result_type must be the type of the reply
void eleventh(inbox::effects& effects) {
  effects.ask(accepted, "ada", ping{}, {}, wants_text{});
}

// Serving them adds no further error.
const std::array handlers{first.to_handler(), second.to_handler(),
                          fourth.to_handler(), fifth.to_handler()};
#endif
