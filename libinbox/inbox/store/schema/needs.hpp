#pragma once

// The one list of the privileges that each task needs. The doctor checks and
// prints these grants, and a test compares config/site/privileges.md with them.

#include <array>
#include <string_view>

namespace inbox::store::needs {

struct used_table {
  std::string_view name;
  std::string_view column; ///< any one; probes need a column to name

  friend bool operator==(const used_table&, const used_table&) = default;
};

/// Stands for the queue's table, whatever its name.
inline constexpr used_table jobs{.name = "inbox_jobs", .column = "id"};
inline constexpr used_table outbox{.name = "inbox_outbox", .column = "name"};
inline constexpr used_table control{.name = "inbox_control", .column = "kind"};
inline constexpr used_table processes{.name = "inbox_processes",
                                      .column = "seen_at"};
inline constexpr used_table rates{.name = "inbox_rates", .column = "stamp"};
inline constexpr used_table ingested{.name = "inbox_ingested",
                                     .column = "seen_at"};
inline constexpr used_table steps{.name = "inbox_steps", .column = "state"};
inline constexpr used_table fan_outs{.name = "inbox_fan_outs",
                                     .column = "remaining"};
inline constexpr used_table children{.name = "inbox_children",
                                     .column = "state"};
inline constexpr used_table messages{.name = "inbox_messages",
                                     .column = "topic"};
inline constexpr used_table replies{.name = "inbox_replies", .column = "nonce"};
inline constexpr used_table workflow_versions{.name = "inbox_workflow_versions",
                                              .column = "version"};

/// Something that a database user does.
struct task {
  std::string_view role; ///< as the manual calls such a user

  friend bool operator==(const task&, const task&) = default;
};

inline constexpr task producer{.role = "producer"};
inline constexpr task worker{.role = "worker"};
inline constexpr task actors{.role = "actors"};
inline constexpr task debouncer{.role = "debouncer"};
inline constexpr task limiter{.role = "limiter"};
inline constexpr task scheduler{.role = "scheduler"};
inline constexpr task reader{.role = "reader"};
inline constexpr task actor_reader{.role = "actor_reader"};
inline constexpr task administrator{.role = "operator"};
inline constexpr task eraser{.role = "eraser"};
inline constexpr task workflows{.role = "workflows"};
inline constexpr task signaller{.role = "signaller"};
inline constexpr task messenger{.role = "messenger"};
inline constexpr task replier{.role = "replier"};
inline constexpr task asker{.role = "asker"};
inline constexpr task recorder{.role = "recorder"};
inline constexpr task relayer{.role = "relayer"};
inline constexpr task ingester{.role = "ingester"};
inline constexpr task migrator{.role = "migrator"};

struct grant {
  constexpr grant(task needed_by, used_table target,
                  std::string_view list = "SELECT, INSERT, UPDATE, DELETE")
    : user{needed_by}, table{target}, privileges{list} {}

  task user;
  used_table table;
  std::string_view privileges; ///< as GRANT lists them
};

/// In the order of the manual.
inline constexpr std::array grants{
  grant{producer, jobs, "INSERT, SELECT (id)"},
  grant{worker, jobs, "SELECT, UPDATE, DELETE"},
  grant{worker, processes},
  grant{worker, control, "SELECT"},
  grant{actors, jobs},
  grant{actors, steps},
  grant{actors, fan_outs},
  grant{actors, children},
  grant{actors, messages},
  grant{actors, replies},
  grant{actors, processes},
  grant{actors, control, "SELECT"},
  grant{debouncer, jobs, "SELECT, INSERT, UPDATE"},
  grant{debouncer, steps, "SELECT"},
  grant{limiter, rates},
  grant{scheduler, control, "SELECT, INSERT, UPDATE"},
  grant{reader, jobs, "SELECT"},
  grant{reader, control, "SELECT"},
  grant{reader, outbox, "SELECT"},
  grant{reader, processes, "SELECT"},
  grant{actor_reader, steps, "SELECT"},
  grant{actor_reader, fan_outs, "SELECT"},
  grant{actor_reader, children, "SELECT"},
  grant{actor_reader, messages, "SELECT"},
  grant{actor_reader, processes, "SELECT"},
  grant{administrator, jobs},
  grant{administrator, control},
  grant{eraser, jobs},
  grant{eraser, steps},
  grant{eraser, fan_outs},
  grant{eraser, children},
  grant{eraser, messages},
  grant{eraser, replies},
  grant{eraser, control},
  grant{eraser, processes, "SELECT, UPDATE"},
  grant{workflows, steps},
  grant{workflows, fan_outs},
  grant{workflows, children},
  grant{signaller, jobs, "SELECT, UPDATE"},
  grant{signaller, steps, "SELECT, INSERT, UPDATE"},
  grant{messenger, messages},
  grant{replier, replies},
  grant{asker, replies, "SELECT"},
  grant{recorder, outbox, "SELECT, INSERT"},
  grant{relayer, outbox, "SELECT, UPDATE, DELETE"},
  grant{ingester, ingested, "SELECT, INSERT, DELETE"},
  grant{migrator, workflow_versions, "SELECT"},
  grant{migrator, messages, "SELECT"},
  grant{migrator, replies, "SELECT"},
  grant{migrator, rates, "SELECT"},
  grant{migrator, ingested, "SELECT"},
};

} // namespace inbox::store::needs
