#pragma once

// Job tables as well-known libraries and tutorials lay them out, reduced to the
// columns and constraints that matter for adoption. Each has rows in every
// state. Ids end in a digit that is unique within the table.

#include <string>
#include <vector>

namespace inbox::test {

struct job_layout {
  std::string name;
  /// The URL scheme of the only database that has such a table; empty for all.
  std::string scheme{};
  /// Creates and fills @jobs. Statements are separated by semicolons. {time},
  /// {past}, {future} and {uuid} stand for what the database needs there.
  std::string sql;
  /// What `init` offers when it stops; nothing if it asks no question.
  std::vector<std::string> offers{};
  std::vector<std::string> answers{};
  std::string waiting; ///< The last digits of the jobs that must run.
};

inline const std::vector<job_layout> job_layouts{
  {.name = "SKIP LOCKED tutorial",
   .sql = R"(
CREATE TABLE @jobs (id integer PRIMARY KEY, payload text NOT NULL,
  status varchar(20) NOT NULL DEFAULT 'pending'
    CHECK (status IN ('pending', 'running', 'done', 'failed', 'cancelled')),
  attempts integer NOT NULL DEFAULT 0, run_at {time}, last_error text);
INSERT INTO @jobs (id, payload, status, attempts, run_at) VALUES
  (1, 'a', 'pending', 0, {past}), (2, 'b', 'done', 1, {past}),
  (3, 'c', 'failed', 5, {past}), (4, 'd', 'pending', 0, {future}),
  (5, 'e', 'cancelled', 0, {past}), (6, 'f', 'pending', 2, {past}))",
   .waiting = "16"},
  {.name = "River",
   .scheme = "postgres",
   .sql = R"(
CREATE TYPE @state AS ENUM ('available', 'cancelled', 'completed', 'discarded',
  'pending', 'retryable', 'running', 'scheduled');
CREATE TABLE @jobs (id bigserial PRIMARY KEY, kind text NOT NULL DEFAULT 'mail',
  queue text NOT NULL DEFAULT 'default', args jsonb NOT NULL DEFAULT '{}',
  state @state NOT NULL DEFAULT 'available', priority smallint DEFAULT 1,
  attempt smallint NOT NULL DEFAULT 0, max_attempts smallint DEFAULT 25,
  scheduled_at timestamptz NOT NULL DEFAULT now(), finalized_at timestamptz,
  attempted_at timestamptz, errors jsonb[], unique_key bytea,
  CHECK ((finalized_at IS NOT NULL)
         = (state IN ('cancelled', 'completed', 'discarded'))));
INSERT INTO @jobs (state, scheduled_at, finalized_at) VALUES
  ('available', {past}, NULL), ('completed', {past}, {past}),
  ('discarded', {past}, {past}), ('retryable', {past}, NULL),
  ('scheduled', {future}, NULL), ('pending', {past}, NULL),
  ('running', {past}, NULL), ('cancelled', {past}, {past}))",
   .offers = {"--requeue retryable", "--requeue scheduled", "--leave pending",
              "--leave running"},
   .answers = {"--requeue", "retryable", "--requeue", "scheduled", "--leave",
               "pending", "--leave", "running"},
   .waiting = "14"},
  {.name = "Oban",
   .scheme = "postgres",
   .sql = R"(
CREATE TYPE @state AS ENUM ('available', 'scheduled', 'executing', 'retryable',
  'completed', 'discarded', 'cancelled');
CREATE TABLE @jobs (id bigserial PRIMARY KEY, queue text DEFAULT 'default',
  worker text NOT NULL DEFAULT 'Mailer', args jsonb NOT NULL DEFAULT '{}',
  state @state NOT NULL DEFAULT 'available', priority integer DEFAULT 0,
  attempt integer NOT NULL DEFAULT 0, max_attempts integer NOT NULL DEFAULT 20,
  inserted_at timestamp DEFAULT now(), scheduled_at timestamp DEFAULT {past},
  completed_at timestamp, discarded_at timestamp, cancelled_at timestamp,
  errors jsonb[], CHECK (attempt BETWEEN 0 AND max_attempts));
INSERT INTO @jobs (queue, state, attempt, completed_at, discarded_at) VALUES
  ('mail', 'available', 0, NULL, NULL), ('media', 'available', 0, NULL, NULL),
  ('mail', 'completed', 1, {past}, NULL), ('mail', 'retryable', 3, NULL, NULL),
  ('mail', 'discarded', 20, NULL, {past}), ('mail', 'executing', 1, NULL, NULL),
  ('media', 'retryable', 1, NULL, NULL))",
   .offers = {"--queue NAME", "--all-queues", "--requeue executing"},
   .answers = {"--queue", "mail", "--requeue", "retryable", "--requeue",
               "scheduled", "--requeue", "executing"},
   .waiting = "146"},
  {.name = "pg-boss",
   .scheme = "postgres",
   .sql = R"(
CREATE TYPE @state AS ENUM ('created', 'retry', 'active', 'completed',
  'cancelled', 'failed');
CREATE TABLE @jobs (id uuid NOT NULL, name text NOT NULL, data jsonb,
  priority integer NOT NULL DEFAULT 0, state @state NOT NULL DEFAULT 'created',
  retry_limit integer DEFAULT 2, retry_count integer NOT NULL DEFAULT 0,
  start_after timestamptz NOT NULL DEFAULT now(), started_on timestamptz,
  expire_in interval DEFAULT '15 minutes', completed_on timestamptz,
  PRIMARY KEY (name, id)) PARTITION BY LIST (name);
CREATE TABLE @other_jobs PARTITION OF @jobs DEFAULT;
INSERT INTO @jobs (id, name, data, state, completed_on) VALUES
  ('{uuid}1', 'mail', '{}', 'created', NULL),
  ('{uuid}2', 'media', '{}', 'retry', NULL),
  ('{uuid}3', 'mail', '{}', 'completed', {past}),
  ('{uuid}4', 'mail', '{}', 'failed', {past}))",
   .offers = {"--role id=id", "--all-queues", "--requeue retry"},
   .answers = {"--role", "id=id", "--all-queues", "--requeue", "retry"},
   .waiting = "12"},
  {.name = "graphile-worker",
   .scheme = "postgres",
   .sql = R"(
CREATE TABLE @jobs (id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  task_id integer NOT NULL DEFAULT 1, payload json NOT NULL DEFAULT '{}',
  priority smallint NOT NULL DEFAULT 0, run_at timestamptz NOT NULL,
  attempts smallint NOT NULL DEFAULT 0, max_attempts smallint DEFAULT 25,
  last_error text, key text UNIQUE, locked_at timestamptz, locked_by text,
  is_available boolean
    GENERATED ALWAYS AS (locked_at IS NULL AND attempts < max_attempts) STORED);
INSERT INTO @jobs (run_at, attempts, locked_at, locked_by) VALUES
  ({past}, 0, NULL, NULL), ({past}, 25, NULL, NULL),
  ({past}, 1, {past}, 'worker'), ({future}, 0, NULL, NULL),
  ({past}, 24, NULL, NULL))",
   .offers = {"--exclude max_attempts", "--exclude locked_at",
              "--delete-finished"},
   .answers = {"--exclude", "max_attempts", "--exclude", "locked_at",
               "--ignore", "unique-indexes"},
   .waiting = "15"},
  {.name = "delayed_job",
   .sql = R"(
CREATE TABLE @jobs (id integer PRIMARY KEY, priority integer DEFAULT 0,
  attempts integer DEFAULT 0, handler text, last_error text, run_at {time},
  locked_at {time}, failed_at {time}, locked_by varchar(255),
  queue varchar(255));
INSERT INTO @jobs (id, handler, run_at, locked_at, failed_at, queue) VALUES
  (1, 'a', {past}, NULL, NULL, NULL), (2, 'b', {past}, NULL, {past}, NULL),
  (3, 'c', {past}, {past}, NULL, NULL), (4, 'd', {future}, NULL, NULL, NULL),
  (5, 'e', {past}, NULL, NULL, 'mail'))",
   .offers = {"--ignore queue", "--exclude failed_at", "--exclude locked_at"},
   .answers = {"--ignore", "queue", "--exclude", "failed_at", "--exclude",
               "locked_at"},
   .waiting = "15"},
  {.name = "Que",
   .scheme = "postgres",
   .sql = R"(
CREATE TABLE @jobs (id bigserial PRIMARY KEY, queue text DEFAULT 'default',
  priority smallint NOT NULL DEFAULT 100, job_class text DEFAULT 'Mailer',
  run_at timestamptz NOT NULL DEFAULT now(), args jsonb NOT NULL DEFAULT '[]',
  data jsonb DEFAULT '{}', error_count integer NOT NULL DEFAULT 0,
  last_error_message text CHECK (length(last_error_message) <= 500),
  finished_at timestamptz, expired_at timestamptz);
INSERT INTO @jobs (finished_at, expired_at) VALUES
  (NULL, NULL), ({past}, NULL), (NULL, {past}))",
   .offers = {"--role processed_at=finished_at", "--exclude expired_at"},
   .answers = {"--role", "processed_at=finished_at", "--exclude", "expired_at"},
   .waiting = "1"},
  {.name = "GoodJob",
   .scheme = "postgres",
   .sql = R"(
CREATE TABLE @jobs (id uuid PRIMARY KEY, queue_name text DEFAULT 'default',
  priority integer, serialized_params jsonb DEFAULT '{}', job_class text,
  scheduled_at timestamp, performed_at timestamp, finished_at timestamp,
  error text, executions_count integer, locked_by_id uuid, locked_at timestamp);
INSERT INTO @jobs (id, scheduled_at, finished_at, error) VALUES
  ('{uuid}1', NULL, NULL, NULL), ('{uuid}2', {past}, {past}, NULL),
  ('{uuid}3', {past}, {past}, 'discarded'), ('{uuid}4', {future}, NULL, NULL),
  ('{uuid}5', {past}, NULL, 'will be retried'))",
   .offers = {"--role processed_at=finished_at", "--ignore locked_at"},
   .answers = {"--role", "processed_at=finished_at", "--ignore", "locked_at"},
   .waiting = "15"},
  {.name = "Laravel",
   .sql = R"(
CREATE TABLE @jobs (id integer PRIMARY KEY, queue varchar(255) NOT NULL,
  payload text NOT NULL, attempts smallint NOT NULL, reserved_at integer,
  available_at integer NOT NULL, created_at integer NOT NULL);
INSERT INTO @jobs VALUES (1, 'default', '{}', 0, NULL, 1700000000, 1700000000),
  (2, 'default', '{}', 1, 1700000005, 1700000000, 1700000000))",
   .offers = {"--ignore available_at", "--exclude reserved_at"},
   .answers = {"--ignore", "available_at", "--exclude", "reserved_at"},
   .waiting = "1"},
  {.name = "Solid Queue",
   .sql = R"(
CREATE TABLE @jobs (id integer PRIMARY KEY, queue_name varchar(255) NOT NULL,
  class_name varchar(255) DEFAULT 'Mailer', arguments text,
  priority integer NOT NULL DEFAULT 0, scheduled_at {time}, finished_at {time});
CREATE TABLE @failed_executions (job_id integer NOT NULL, error text,
  FOREIGN KEY (job_id) REFERENCES @jobs (id) ON DELETE CASCADE);
INSERT INTO @jobs (id, queue_name, arguments, scheduled_at, finished_at) VALUES
  (1, 'default', '{}', {past}, NULL), (2, 'default', '{}', {past}, {past}),
  (3, 'default', '{}', {future}, NULL))",
   .offers = {"--role processed_at=finished_at", "--ignore failed_executions"},
   .answers = {"--role", "processed_at=finished_at", "--ignore",
               "failed_executions"},
   .waiting = "1"},
  {.name = "a boolean done and a soft delete",
   .sql = R"(
CREATE TABLE @jobs (id integer PRIMARY KEY, recipient text,
  done boolean NOT NULL DEFAULT false, deleted_at {time});
INSERT INTO @jobs VALUES
  (1, 'a', false, NULL), (2, 'b', true, NULL), (3, 'c', false, {past}))",
   .offers = {"--exclude done", "--exclude deleted_at"},
   .answers = {"--exclude", "done", "--exclude", "deleted_at"},
   .waiting = "1"},
  {.name = "integer status codes",
   .sql = R"(
CREATE TABLE @jobs (id integer PRIMARY KEY, payload text,
  state smallint NOT NULL DEFAULT 0);
INSERT INTO @jobs VALUES (1, 'a', 0), (2, 'b', 2), (3, 'c', 3), (4, 'd', 9))",
   .offers = {"--status ready=VALUE", "--status dead=VALUE"},
   .answers = {"--status", "ready=0", "--status", "running=1", "--status",
               "done=2", "--status", "dead=3", "--leave", "9"},
   .waiting = "1"},
  {.name = "a MySQL enum without a running status",
   .scheme = "mysql",
   .sql = R"(
CREATE TABLE @jobs (id bigint AUTO_INCREMENT PRIMARY KEY, payload json,
  status enum('QUEUED', 'SENT', 'ERROR') NOT NULL DEFAULT 'QUEUED');
INSERT INTO @jobs (payload, status) VALUES
  ('{}', 'QUEUED'), ('{}', 'SENT'), ('{}', 'ERROR'))",
   .waiting = "1"},
  {.name = "only waiting jobs",
   .sql = R"(
CREATE TABLE @jobs (id integer PRIMARY KEY, payload text);
INSERT INTO @jobs VALUES (1, 'a'), (2, 'b'))",
   .offers = {"--delete-finished", "--add status"},
   .answers = {"--delete-finished"},
   .waiting = "12"},
};

} // namespace inbox::test
