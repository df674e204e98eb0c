// Inspects and repairs a queue from a program, as inboxctl does from a shell.
//
//   16_admin shop.db        the tables are in 01_first_queue.sql

#include <iostream>

#include "inbox/admin.hpp"
#include "inbox/describe.hpp"
#include "inbox/sqlite/pool.hpp"

struct mail_job { std::int64_t id; std::string queue, body; };

consteval auto inbox_table(std::type_identity<mail_job>) {
  using namespace inbox::role;
  return inbox::describe<mail_job, "mail_jobs">(
    id<&mail_job::id>(generated), group<&mail_job::queue>(),
    payload<&mail_job::body>(), retry_after<"due">(generated),
    attempt<"attempt">(generated), locked_until<"locked_until">(generated));
}

int fail(const inbox::failure& error) {
  std::cerr << error << '\n';
  return 1;
}

// [pages]
inbox::expected<void> print_dead(inbox::admin& admin,
                                 const inbox::subscription& queue) {
  inbox::list_options which{.state = inbox::job_state::dead, .limit = 100};
  do {
    const auto page = admin.list(queue, which);
    if (!page)
      return std::unexpected{page.error()};
    for (const auto& job : page->jobs)
      std::cout << "dead letter " << inbox::id_text(job.id) << '\n';
    which.after = page->next;
  } while (which.after);
  return {};
}
// [pages]

int main(int argc, char** argv) {
  if (argc != 2)
    return fail({inbox::errc::invalid_setting, "usage: 16_admin DATABASE"});
  // [admin]
  const inbox::subscription mails{
    .name = "mails",
    .description = *inbox::to_table<mail_job>(),
    .settings = {.max_attempts = 5, .dead_letter = "dead"}};
  inbox::admin admin{inbox::sqlite::pool(argv[1]), {.queues = {mails}}};

  const auto stats = admin.stats(mails);
  if (!stats)
    return fail(stats.error());
  std::cout << stats->count(inbox::job_state::ready) << " ready, "
            << stats->count(inbox::job_state::dead) << " dead\n";
  // [admin]

  if (const auto printed = print_dead(admin, mails); !printed)
    return fail(printed.error());

  // [redrive]
  const auto redriven = admin.redrive(mails);
  if (!redriven)
    return fail(redriven.error());
  std::cout << redriven->rows << " redriven, " << redriven->kept << " refused\n";
  // [redrive]
}
