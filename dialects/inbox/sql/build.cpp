#include "inbox/sql/build.hpp"

#include "inbox/sql/custom.hpp"
#include "inbox/sql/fifo.hpp"

namespace inbox::sql {

namespace {

/// A refusal that names the subscription and the table.
std::unexpected<failure> refused(failure why, const subscription& s) {
  return std::unexpected(std::move(why).in_subscription(s.name).on_table(
    s.description.name().qualified()));
}

/// The positions of the columns that an insert sets; the database fills in the
/// generated ones.
std::vector<std::uint16_t> written_columns(const table& t) {
  std::vector<std::uint16_t> positions;
  for (std::size_t i = 0; i < t.columns().size(); ++i)
    if (!t.columns()[i].generated)
      positions.push_back(static_cast<std::uint16_t>(i));
  return positions;
}

} // namespace

expected<shared_statements> build(const subscription& s,
                                  const set_source& from) {
  const auto allowed = from.allowed.and_then([&] { return check_fifo(s); });
  if (!allowed)
    return refused(allowed.error(), s);
  auto set = std::make_shared<statement_set>(in_turn(s));
  const auto& t = set->description();
  const auto& speaks = from.how.speaks;
  if (auto put = put_custom(*set, speaks, from.binds_lists); !put)
    return refused(put.error(), s);
  if (set->claims().empty())
    from.put_claims(*set);
  put_settlements(*set, from.how);
  if (!set->query_of<rows_query>(event::fetch)
      && (from.binds_lists || set->claims_by(event::fetch))) {
    writer read{speaks};
    read.text("SELECT ").names(t.columns()).text(" FROM ").name(t.name());
    read.where({from.binds_lists ? has_id_in_array(t) : has_id(t)});
    set->put(event::fetch, {read.finish()});
  }
  set->put(event::insert, {*speaks.insert(t, written_columns(t), 1)});
  return set;
}

expected<statement> insert(const dialect& speaks, const table& t,
                           std::span<const std::uint16_t> columns,
                           std::size_t rows, const insert_style& how) {
  writer w{speaks};
  w.text("INSERT INTO ").name(t.name());
  std::vector<fragment> names;
  std::vector<fragment> values;
  for (const auto at : columns) {
    if (at >= t.columns().size())
      return std::unexpected(
        failure{errc::invalid_description,
                "there is no column at position " + std::to_string(at)}
          .on_table(t.name().qualified())
          .at("insert"));
    names.push_back(named(&t.columns()[at]));
    values.push_back([=](writer& to) {
      to.bind(placeholder{placeholder::meaning::value, at});
    });
  }
  const std::vector<fragment> lists(
    rows, [&values](writer& to) { to.text("(").list(values).text(")"); });
  if (columns.empty())
    w.text(how.defaults);
  else
    w.text(" (").list(names).text(") VALUES ").list(lists);
  w.put(how.unless_there);
  if (how.returns_ids)
    w.text(" RETURNING ").name(t.id());
  return w.finish();
}

expected<void> check_names(const subscription& s, const name_limit& limit) {
  const auto& t = s.description;
  std::vector<std::string> names{t.name().schema(), t.name().name()};
  for (const auto& c : t.columns())
    names.push_back(c.name);
  if (const auto dead = s.dead_letter_table())
    names.insert(names.end(), {dead->schema(), dead->name()});
  for (const auto& name : names)
    if (const auto size = limit.measure(name); size > limit.most)
      return refuse(errc::identifier_too_long,
                    "the name \"" + name + "\" has " + std::to_string(size)
                      + " " + std::string{limit.unit} + "; "
                      + std::string{limit.database} + " allows "
                      + std::to_string(limit.most) + ", use a shorter one");
  return {};
}

} // namespace inbox::sql
