#include "inbox/sql/custom.hpp"

#include "inbox/statements/detail/custom_insert.hpp"
#include "inbox/statements/writer.hpp"
#include "inbox/table/custom_rules.hpp"

namespace inbox::sql {

namespace {

/// Turns each `:name` of a service's text into a placeholder.
/// @pre the description was checked, so that every name has a meaning.
statement written(const dialect& speaks, event of, form in,
                  std::string_view sql) {
  writer w{speaks};
  while (!sql.empty()) {
    const auto step = next_custom_step(sql);
    w.text(step.text);
    if (!step.name.empty())
      w.bind(*custom_meaning(of, in, step.name));
  }
  return w.finish();
}

expected<void> check_lists(const custom_event& custom, const dialect& speaks,
                           bool binds_lists) {
  if (binds_lists || custom.what != event::fetch
      || !uses(custom.texts.front(), "ids"))
    return {};
  return refuse(errc::declaration,
                "the custom fetch uses :ids and " + std::string{speaks.name()}
                  + " cannot bind lists; use :id, which runs it once per row");
}

} // namespace

expected<void> put_custom(statement_set& to, const dialect& speaks,
                          bool binds_lists) {
  const auto& t = to.description();
  if (t.has_custom(event::insert)) {
    auto insert = detail::custom_insert(speaks, t);
    if (!insert)
      return std::unexpected(insert.error());
    to.put(event::insert, {std::move(*insert)});
  }
  for (const auto e : custom_events) {
    if (e == event::insert)
      continue;
    const auto custom = find_custom(t.custom(), e, speaks.name());
    if (custom && *custom && (*custom)->call) {
      to.put_call(e, (*custom)->call);
      continue;
    }
    if (custom && *custom && (*custom)->query.index() != 0) {
      to.put_query(e, (*custom)->query);
      continue;
    }
    if (custom && *custom)
      if (auto good = check_lists(**custom, speaks, binds_lists); !good)
        return good;
    auto statements = custom_statements(t, e, speaks, t.kind());
    if (!statements)
      return std::unexpected(statements.error());
    if (!statements->empty())
      to.put_custom(e, std::move(*statements));
  }
  return {};
}

expected<std::vector<statement>>
custom_statements(const table& t, event e, const dialect& speaks, form in) {
  const auto custom = find_custom(t.custom(), e, speaks.name());
  if (!custom)
    return std::unexpected(custom.error());
  std::vector<statement> statements;
  for (const auto& text :
       *custom ? (*custom)->texts : std::vector<std::string>{}) {
    if (const auto name = unknown_value(e, in, text); !name.empty())
      return refuse(errc::declaration, "the custom " + std::string{to_string(e)}
                                         + " uses :" + std::string{name}
                                         + ", which it does not have here");
    statements.push_back(written(speaks, e, in, text));
  }
  return statements;
}

} // namespace inbox::sql
