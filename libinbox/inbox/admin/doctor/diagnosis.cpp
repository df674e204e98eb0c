#include "inbox/admin/doctor/diagnosis.hpp"

#include "inbox/admin/doctor/id_sequences.hpp"
#include "inbox/admin/doctor/service_needs.hpp"
#include "inbox/admin/schema/needed_indexes.hpp"
#include "inbox/checks/claim_index.hpp"
#include "inbox/checks/clock_skew.hpp"
#include "inbox/checks/examine.hpp"
#include "inbox/checks/key_order.hpp"
#include "inbox/checks/status_column.hpp"
#include "inbox/values/in_words.hpp"

namespace inbox {

namespace {

using level = finding::level;

findings check_server(const server_facts& facts) {
  findings all{{.check = "server",
                .how = level::fine,
                .text = facts.product + " " + facts.version}};
  for (const auto& note : facts.notes)
    all.push_back({.check = "server", .how = level::advice, .text = note});
  return all;
}

/// Prepares the statements, as a service does when it starts.
finding check_statements(connection& on, const dialect& speaks,
                         const subscription& queue) {
  const auto refused = [](const failure& why) {
    const auto name = why.statement().substr(0, why.statement().find(' '));
    return finding{.check = "statements",
                   .how = level::fault,
                   .text = std::string{name} + ": " + why.message(),
                   .fix = "make the description and the table agree"};
  };
  const auto set = speaks.build(queue);
  if (!set)
    return refused(set.error());
  if (const auto served = on.prepare(*set); !served)
    return refused(served.error());
  return {.check = "statements",
          .how = level::fine,
          .text = "the database accepts each of them"};
}

} // namespace

finding check_clock(const subscription& of, duration skew) {
  const auto apart = std::chrono::abs(skew);
  const auto text = "the host's clock is " + in_words(apart)
                    + (skew < duration::zero() ? " behind" : " ahead of")
                    + " the database's";
  const std::string fix = "synchronize both with NTP";
  const auto lease = lease_for_skew(of, skew);
  if (of.description.kind() == form::lease && apart * 3 > lease)
    return {.check = "clock",
            .how = level::fault,
            .text = text + ", more than a third of the lease of "
                    + in_words(lease) + ", so a service refuses to start",
            .fix = fix};
  if (apart > 1s)
    return {.check = "clock",
            .how = level::advice,
            .text = text + ": jobs become due that much too early or too late",
            .fix = fix};
  return {.check = "clock",
          .how = level::fine,
          .text = "host and database agree within a second"};
}

finding not_told(std::string check, const failure& why) {
  return {.check = std::move(check),
          .how = level::fault,
          .text = "the database does not report it: " + why.message(),
          .fix = "let the user read the system catalog, and check again"};
}

expected<findings> run_diagnosis(const database& where,
                                 const subscription& queue,
                                 const clock_source& clock) {
  const auto on = where.connect();
  const auto facts = on->open();
  if (!facts)
    return std::unexpected(facts.error());
  const auto seen = inbox::examine(*on, queue);
  if (!seen)
    return std::unexpected(seen.error());
  const auto& speaks = where.speaks();
  auto all = check_server(*facts);
  std::ranges::copy(seen->found, std::back_inserter(all));
  const auto skew = measure_skew(*on, clock);
  all.push_back(skew ? check_clock(seen->of, *skew)
                     : not_told("clock", skew.error()));
  if (!is_healthy(seen->found))
    return all; // the other checks would find the same faults again
  if (auto read_only = find_read_only({*on, speaks, queue})) {
    all.push_back(std::move(*read_only));
    return all;
  }
  std::ranges::move(find_unmapped_status(*on, speaks, queue, seen->columns),
                    std::back_inserter(all));
  std::ranges::move(find_unclaimable_jobs(*on, speaks, queue),
                    std::back_inserter(all));
  std::ranges::move(check_pruning(*on, speaks, queue), std::back_inserter(all));
  all.push_back(check_statements(*on, speaks, seen->of));
  if (is_healthy({all.back()}))
    std::ranges::move(check_service_needs(*on, where, seen->of),
                      std::back_inserter(all));
  std::ranges::move(check_sequences(*on, where, queue),
                    std::back_inserter(all));
  const auto index = check_index(*on, speaks, queue.description);
  all.push_back(index ? *index : not_told("index", index.error()));
  const bool has_index = is_healthy({all.back()});
  std::ranges::move(check_key_indexes(*on, speaks, seen->of),
                    std::back_inserter(all));
  for (auto& found : speaks.diagnose(*on, seen->of)) {
    // What a service only warns about at start may be an error here, and
    // the dialect knows better why an index is of no use.
    std::erase_if(all, [&](const finding& f) {
      return f.check == found.check
             && (f.text == found.text || f.check == "index");
    });
    all.push_back(std::move(found));
  }
  if (!has_index) // the plan is a consequence of it
    std::erase_if(all, [](const finding& f) { return f.check == "plan"; });
  adapt_fixes(where, *on, *facts, seen->of, all);
  return all;
}

} // namespace inbox
