#pragma once

#include "inbox/statements/pool.hpp"
#include "options.hpp"
#include "scenario.hpp"

namespace bench {

// Each exists where the component is built.

inbox::expected<std::vector<scenario>> sqlite_scenarios(const options& given);

/// Adds "DATABASE.caf.*": jobs that CAF actors enqueue or handle.
void add_actor_scenarios(std::vector<scenario>& all,
                         const std::string& database,
                         std::shared_ptr<stage> server,
                         const inbox::pool& pool);

/// Filling the table at `on` instead of draining it.
std::vector<scenario> sqlite_enqueue_scenarios(std::shared_ptr<stage> on,
                                               const std::string& file);
std::vector<scenario> postgres_enqueue_scenarios(std::shared_ptr<stage> on,
                                                 const std::string& url);

/// From a row's insert to its handler: one row after another, and in a steady
/// stream.
inbox::expected<std::vector<scenario>>
postgres_latency_scenarios(std::shared_ptr<stage> on, const std::string& url);

/// 2,000 rows a second while somebody holds a snapshot, and the same without.
scenario postgres_held_latency_scenario(std::shared_ptr<stage> on,
                                        const std::string& url);

/// Rows that come and go at 2,000 a second, for as long as there are any: a
/// minute is 120,000 rows.
inbox::expected<scenario> postgres_steady_scenario(std::shared_ptr<stage> on,
                                                   const std::string& url);

/// Draining while somebody asks for the service's figures, and without.
scenario postgres_metrics_scenario(std::shared_ptr<stage> on,
                                   const std::string& url);

/// Many groups of one table, each a queue, at once.
inbox::expected<std::vector<scenario>>
postgres_queues_scenarios(const std::string& url);

/// Drains the standard table with the default settings, but for `workers`.
scenario postgres_standard_scenario(std::shared_ptr<stage> server,
                                    const std::string& url);

/// The same with `delete_when_done`.
scenario postgres_deleting_scenario(std::shared_ptr<stage> table,
                                    const std::string& url);

/// Runs the options' steady load, and prints its course as CSV.
inbox::expected<void> postgres_long_run(const options& given);

/// Workflows of three trivial steps, and a plain queue beside sleeping ones.
std::vector<scenario> postgres_workflow_scenarios(std::shared_ptr<stage> table,
                                                  const std::string& url);

/// Fair turns and limits. A quick run leaves out the backlog of a million and
/// the waiting keys.
std::vector<scenario>
postgres_fair_scenarios(const std::shared_ptr<stage>& table,
                        const std::string& url, bool is_quick);

/// Prints the statements a second of a queue whose keys all wait. Empty unless
/// the server has preloaded pg_stat_statements.
std::vector<scenario>
postgres_waiting_key_scenarios(const std::shared_ptr<stage>& table,
                               const std::string& url);

/// Drains children of one parent, and as many plain jobs.
scenario postgres_fan_in_scenario(std::shared_ptr<stage> server,
                                  const std::string& url);

/// Many FIFO groups of one table, each a queue, at once.
inbox::expected<scenario> postgres_fifo_scenario(const std::string& url);

/// Each handler adds a row in the transaction that ends its own.
inbox::expected<scenario>
postgres_transactions_scenario(const std::shared_ptr<stage>& on,
                               const std::string& url);

/// Messages that are recorded, handled and relayed.
inbox::expected<std::vector<scenario>>
postgres_outbox_scenarios(const std::shared_ptr<stage>& tells,
                          const std::string& url);

/// Nothing to do: a row stands for a second, and its client CPU is what an idle
/// service takes in one.
std::vector<scenario> postgres_idle_scenarios(std::shared_ptr<stage> on,
                                              const std::string& url);

/// Claims beside so many rows of each kind that are not claimed, and without.
inbox::expected<std::vector<scenario>>
postgres_backlog_scenarios(std::shared_ptr<stage> tells, const std::string& url,
                           std::size_t backlog);

/// @pre the options name a URL.
inbox::expected<std::vector<scenario>> postgres_scenarios(const options& given);

/// @pre the options name a URL of a MariaDB server.
inbox::expected<std::vector<scenario>> mysql_scenarios(const options& given);

} // namespace bench
