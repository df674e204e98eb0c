#include "inbox/sql/similar_groups.hpp"

#include "inbox/statements/conditions.hpp"
#include "inbox/statements/exact_text.hpp"
#include "inbox/values/utf8.hpp"

namespace inbox::sql {

findings check_similar_groups(const check_context& context) {
  const auto& jobs = context.of.description;
  const auto* group = jobs.find(column_role::group);
  if (!group)
    return {};
  const value own{context.of.group()};
  const value dead{
    context.of.settings.dead_letter.value_or(context.of.group())};
  const auto name = bound(placeholder::meaning::group);
  const fragment is_other = [&](writer& out) {
    out.put(exact_text(group, "")).text(" NOT IN (").put(name).text(", ");
    out.put(name).text(")");
  };
  writer query{context.speaks};
  query.text("SELECT ").name(*group).text(" FROM ").name(jobs.name());
  query.where({assign(group, name), is_other, not_processed(jobs)});
  const auto found = context.on.execute(query.text(" LIMIT 1").finish().text,
                                        std::vector{own, own, dead});
  if (!found || found->rows->size() == 0)
    return {};
  const auto other = to_printable(found->rows->at(0, 0).to_display(), 80);
  return {{.check = "group names",
           .how = finding::level::advice,
           .text = jobs.name().qualified() + " has jobs of the group \"" + other
                   + "\", which this queue does not claim: case, accents and "
                     "trailing spaces count in group names",
           .fix = "correct the producer and move the jobs, unless another "
                  "queue serves that group"}};
}

} // namespace inbox::sql
