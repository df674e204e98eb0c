#include "inbox/commit/durable/agenda_entry.hpp"

#include <stdexcept>
#include <tuple>

#include "inbox/commit/durable/actor_mail.hpp"

namespace inbox {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(reply_target, request_key, message_tag,
                                   sender, message)
NLOHMANN_JSON_SERIALIZE_ENUM(agenda_entry::kind,
                             {{agenda_entry::kind::timer, "timer"},
                              {agenda_entry::kind::call, "call"},
                              {agenda_entry::kind::promise, "promise"}})

namespace {

/// Takes the events of the JSON library's SAX parser. Each turn reads all
/// entries, and building a document of them would double its time. So only the
/// value of one field at a time is built.
class agenda_parser {
public:
  using json = nlohmann::json;

  explicit agenda_parser(const entry_reader& on_entry) : on_entry_{on_entry} {}

  bool null() { return add(nullptr); }
  bool boolean(bool item) { return add(item); }
  bool number_integer(std::int64_t item) { return add(item); }
  bool number_unsigned(std::uint64_t item) { return add(item); }
  bool number_float(double item, std::string_view /*text*/) {
    return add(item);
  }
  bool string(const std::string& item) { return add(item); }
  bool binary(const json::binary_t& item) { return add(item); }
  bool key(const std::string& name) {
    (open_.empty() ? field_ : inner_key_) = name;
    return true;
  }
  bool start_object(std::size_t /*size*/) {
    if (has_fields())
      return open(json::object());
    if (++depth_ == in_entry) {
      entry_ = {};
      missing_ += 3;
    }
    return true;
  }
  bool start_array(std::size_t /*size*/) {
    if (depth_ != in_agenda || field_ != "entries" || !open_.empty())
      return has_fields() && open(json::array());
    ++depth_;
    --missing_;
    return true;
  }
  bool end_array() { return end_object(); }
  bool end_object() {
    if (!open_.empty()) {
      open_.pop_back();
      return !open_.empty() || add(std::move(value_));
    }
    if (depth_-- == in_entry)
      on_entry_(entry_);
    return depth_ > 0 || missing_ == 0;
  }
  static bool parse_error(std::size_t /*at*/, std::string_view /*token*/,
                          const json::exception& error) {
    throw std::runtime_error{error.what()};
  }

  std::int64_t last = 0;

private:
  static constexpr int in_agenda = 1;
  static constexpr int in_entry = 3;

  [[nodiscard]] bool has_fields() const {
    return depth_ == in_agenda || depth_ == in_entry;
  }

  json& next_inner_value() {
    auto& parent = *open_.back();
    return parent.is_array() ? parent.emplace_back() : parent[inner_key_];
  }

  bool open(json empty) {
    auto& place = open_.empty() ? value_ : next_inner_value();
    place = std::move(empty);
    open_.push_back(&place);
    return true;
  }

  bool add(json item) {
    if (!open_.empty()) {
      next_inner_value() = std::move(item);
    } else if (depth_ == in_entry) {
      set_field(entry_, field_, item);
    } else if (field_ == "last") {
      item.get_to(last);
      --missing_;
    }
    return has_fields();
  }

  void set_field(agenda_entry& entry, std::string_view field, json& item) {
    const auto span = [&item] { return duration{item.get<std::int64_t>()}; };
    if (field == "kind" && json(item.get_to(entry.what)) != item)
      throw std::runtime_error{"the kind " + item.dump() + " is unknown"};
    if (field == "serial")
      item.get_to(entry.serial);
    else if (field == "due")
      entry.due = time_point{span()};
    else if (field == "message")
      entry.message = std::move(item);
    else if (field == "unknown_since")
      entry.unknown_since = time_point{span()};
    else if (field == "name")
      item.get_to(entry.name);
    else if (field == "period")
      entry.period = span();
    else if (field == "tick")
      entry.tick = time_point{span()};
    else if (field == "failures")
      item.get_to(entry.failures);
    else if (field == "error")
      item.get_to(entry.error);
    else if (field == "promise")
      item.get_to(entry.promise);
    else if (field == "target")
      item.get_to(entry.target);
    else if (field == "trace")
      item.get_to(entry.trace);
    missing_ -= field == "kind" || field == "serial" || field == "due" ? 1 : 0;
  }

  const entry_reader& on_entry_;
  int depth_ = 0;   ///< not counting `open_`
  int missing_ = 2; ///< The agenda needs two fields, and each entry three.
  agenda_entry entry_;
  std::string field_;       ///< of the agenda or the entry
  json value_;              ///< of that field, if it is an object or an array
  std::vector<json*> open_; ///< the unfinished parts of `value_`
  std::string inner_key_;
};

} // namespace

std::string agenda_entry::save() const {
  return write_agenda_entry(*this).dump();
}

std::optional<agenda_entry> agenda_entry::read(std::string_view saved) {
  try {
    std::optional<agenda_entry> found;
    std::ignore = parse_agenda(
      R"({"last":0,"entries":[)" + std::string{saved} + "]}",
      [&found](agenda_entry& one) { found = std::move(one); });
    return found;
  } catch (const std::exception&) {
    return std::nullopt;
  }
}

std::string agenda_entry::message_name() const {
  return message.is_object() && !message.empty() ? message.begin().key() : "";
}

nlohmann::json agenda_entry::with_result(nlohmann::json result) const {
  result["message"] = message.front();
  return {{message_name(), std::move(result)}};
}

nlohmann::json agenda_entry::due_message() const {
  if (what != kind::call)
    return message;
  return with_result(error_result(
    {errc::timed_out, "no reply has come in time; the request may still run"}));
}

nlohmann::json write_agenda_entry(const agenda_entry& entry) {
  nlohmann::json stored{{"kind", entry.what},
                        {"serial", entry.serial},
                        {"due", entry.due.time_since_epoch().count()}};
  if (entry.what == agenda_entry::kind::promise)
    stored["target"] = entry.target;
  else
    stored["message"] = entry.message;
  if (entry.unknown_since)
    stored["unknown_since"] = entry.unknown_since->time_since_epoch().count();
  if (!entry.name.empty())
    stored["name"] = entry.name;
  if (entry.repeats())
    stored.update({{"period", entry.period.count()},
                   {"tick", entry.tick.time_since_epoch().count()}});
  if (entry.failures > 0)
    stored.update({{"failures", entry.failures}, {"error", entry.error}});
  if (entry.promise != 0)
    stored["promise"] = entry.promise;
  if (!entry.trace.empty())
    stored["trace"] = entry.trace;
  return stored;
}

std::int64_t parse_agenda(std::string_view stored,
                          const entry_reader& on_entry) {
  agenda_parser parser{on_entry};
  if (!nlohmann::json::sax_parse(stored, &parser))
    throw std::runtime_error{
      "it needs last and entries, and each entry needs kind, serial and due"};
  return parser.last;
}

} // namespace inbox
