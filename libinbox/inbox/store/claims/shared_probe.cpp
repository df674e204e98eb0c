#include "inbox/store/claims/shared_probe.hpp"

#include <algorithm>

#include "inbox/statements/bindings.hpp"
#include "inbox/statements/writer.hpp"
#include "inbox/table/custom_text.hpp"

namespace inbox::store {

namespace {

/// Appends a statement, whose placeholders then follow the writer's own.
void append(sql::writer& out, const statement& part) {
  const std::string_view text = part.text;
  std::size_t copied = 0;
  std::size_t bound = 0;
  for (std::size_t at = 0; at < text.size() && bound < part.params.size();) {
    const auto marker = out.speaks().placeholder(bound + 1);
    if (!text.substr(at).starts_with(marker)) {
      at = std::max(at + 1, detail::past_opaque(text, at));
      continue;
    }
    out.text(text.substr(copied, at - copied)).bind(part.params[bound++]);
    copied = at += marker.size();
  }
  out.text(text.substr(copied));
}

} // namespace

/// A flag turns each queue's column on, so that the text stays the same.
shared_probe::shared_probe(const dialect& sql,
                           std::vector<shared_statements> queues)
  : queues_{std::move(queues)} {
  sql::writer out{sql};
  std::string_view before = "SELECT ";
  for (const auto& queue : queues_) {
    out.text(std::exchange(before, ", ")).text("CASE WHEN ");
    out.bind(placeholder::meaning::value).text(" = 1 THEN (");
    append(out, queue->probe().value_or(statement{}));
    out.text(") END AS inbox_due");
  }
  text_ = out.finish().text;
}

expected<std::vector<std::size_t>>
shared_probe::run(connection& database, std::span<const question> asked,
                  time_point now) const {
  std::vector<value> values;
  for (std::size_t at = 0; at < queues_.size(); ++at) {
    const auto found = std::ranges::find(asked, at, &question::queue);
    const bool is_asked = found != asked.end();
    const bindings with{.of = queues_[at]->of(),
                        .now = now,
                        .start = is_asked ? found->start.get() : nullptr};
    values.emplace_back(std::int64_t{is_asked ? 1 : 0});
    if (const auto& probe = queues_[at]->probe())
      for (const auto& param : probe->params)
        values.push_back(
          value::copy_of(value_of(param, with).value_or(value_view{})));
  }
  return database.execute_probe(text_, values)
    .transform([&](const execution& read) {
      std::vector<std::size_t> due;
      for (const auto& each : asked)
        if (read.rows->size() == 1 && !read.rows->at(0, each.queue).is_null())
          due.push_back(each.queue);
      return due;
    });
}

} // namespace inbox::store
