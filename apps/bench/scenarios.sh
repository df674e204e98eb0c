# shellcheck shell=bash
# The scenarios of the script compare. Each is a function that prints one line of
# NAME=VALUE. It runs in a subshell, whose background processes end with it.
# shellcheck disable=SC2034,SC2154 # It shares variables with compare and servers.sh.

# Those that run by default. Scenarios of a ratio are close together.
usual=(jobs_{default,tuned,graphile,pg_boss,caf} jobs_default:{mariadb,sqlite}
  jobs_transactions{,_graphile,_pg_boss} enqueue_only jobs_{transactional,one_key,ten_keys}
  delay_{default,transaction,graphile,ten_processes} delay_rare{,_transaction,_graphile}
  workflows{,_dbos} actors{,_restate,_workerd,_keys,_node,_front,_front_two,_other_process,_two_processes}
  actors_{send,timer,many_timers,transactions} send_only one_actor{,_restate,_workerd}
  delay_{actor,restate,workerd,other_process} relay)
# Those that run only by name.
further=(jobs_producers actors_{insert,history,million,old_snapshot,size,keys_size}
  delay_{,rare_}{insert,record,child,ask} idle_{queue,actors})

ratios=(jobs_{default,tuned}/jobs_{graphile,pg_boss} workflows/workflows_dbos
  jobs_transactions/jobs_transactions_{graphile,pg_boss}
  delay_{default,transaction}/delay_graphile delay_rare{,_transaction}/delay_rare_graphile
  actors{,_keys,_node,_front,_other_process,_two_processes}/actors_{restate,workerd}
  actors_front_two/actors_front one_actor/one_actor_{restate,workerd}
  delay_{actor,other_process}/delay_{restate,workerd})

# Prints the figures of a scenario that matter. Ratios between scenarios use the first.
units_of() {
  case ${1%:*} in
    actors_many_timers) echo library_us per_second ;;
    actors_size) echo disk_mb ;;
    actors_keys_size) echo bytes ;;
    delay_ten_processes) echo ms claims server_us ;;
    delay_*) echo ms ;;
    idle_*) echo statements ;;
    *) echo per_second server_us total_us ;;
  esac
}

is_peer() { [[ $1 =~ _(graphile|pg_boss|dbos|restate|workerd)$ ]]; }

ours() {
  "$programs/bench_$1" "$url" "${@:2}" \
    --warm-up "$warm_up" --seconds "$measure" --server-pid "$server_pid"
}
peer() { node "apps/bench/peers/$1.mjs" "$url" "${@:2}" --warm-up "$warm_up" --seconds "$measure"; }

# Jobs

jobs_default() { ours jobs batches; }
jobs_tuned() { ours jobs batches --prefetch 500 --delete-when-done; }
jobs_graphile() { peer graphile --tuned; }
jobs_pg_boss() { peer pg_boss; }
jobs_caf() { ours jobs actors; }
jobs_producers() { ours delay producers --gap 0; }
jobs_transactions() {
  local backlog=()
  # On SQLite, a producer keeps the worker from writing until it pauses.
  [[ $url != sqlite:* ]] || backlog=(--backlog 100)
  ours jobs transactions "${backlog[@]}"
}
jobs_transactions_graphile() { peer graphile transactions --tuned; }
jobs_transactions_pg_boss() { peer pg_boss transactions; }
enqueue_only() { ours jobs enqueue_only; }
jobs_transactional() { move_away 1; ours jobs transactional; }
jobs_one_key() { ours jobs ordered --keys 1; }
jobs_ten_keys() { ours jobs ordered --keys 10; }
workflows() { ours jobs workflows; }
workflows_dbos() { peer dbos --in-flight 32; }
relay() { ours jobs relay --broker "$redis"; }

# Durable actors

actors() { ours actors; }
actors_restate() { peer restate; }
actors_workerd() { peer workerd; }
one_actor() { ours actors --actors 1; }
one_actor_restate() { peer restate --actors 1; }
one_actor_workerd() { peer workerd --actors 1; }
actors_keys() { ours actors --request-keys; }
actors_send() { ours actors --pass-on; }
actors_timer() { ours actors --put-off --timers 1; }
actors_many_timers() { ours actors --timers 1000 --actors 1 --in-flight 1; }
actors_transactions() { ours actors --role transactions; }
send_only() { ours actors --role send_only; }
actors_insert() { ours actors --role insert; }

start_service() { "$programs/bench_actors" "$url" --role server "$@" & }
actors_other_process() { start_service; sleep 1; ours actors --role caller "$@"; }
actors_node() {
  local port
  port=$(free_port)
  start_service --port "$port"
  await_port "$port"
  ours actors --role node --port "$port"
}
# through_front COUNT: a front node asks through that many serving processes.
through_front() {
  local ports=()
  while [[ ${#ports[@]} -lt $1 ]]; do
    ports+=("$(free_port)")
    start_service --node-port "${ports[-1]}"
    await_port "${ports[-1]}"
  done
  ours actors --role front --node-port "${ports[@]}"
}
actors_front() { through_front 1; }
actors_front_two() { through_front 2; }
# Each process divides the whole CPU time by its own requests.
actors_two_processes() {
  { ours actors --random --in-flight 100 & ours actors --random --in-flight 100; wait $!; } | awk -F '[ =]' '
    { rate += $2; for (i = 3; i < NF; i += 2) if ($i ~ /server_us|total_us/) cpu[$i] += $(i + 1) * $2 / 2 }
    END { printf "per_second=%d", rate; for (name in cpu) printf " %s=%d", name, cpu[name] / rate; print "" }'
}

# add_history COUNT: adds 200,000 finished jobs, and so many copies of an idle actor.
add_history() {
  warm_up=0 measure=1 actors >/dev/null
  sql <<SQL
INSERT INTO inbox_jobs (queue, payload, status, finished_at)
  SELECT 'counters', '{}', 'done', now() FROM generate_series(1, 200000);
INSERT INTO inbox_jobs (queue, payload, priority, run_at, unique_key, run_id)
  SELECT queue, payload, priority, run_at, 'counters/idle' || n, md5(n::text)
  FROM inbox_jobs, generate_series(1, $1) AS n WHERE unique_key = 'counters/0';
INSERT INTO inbox_steps (run_id, kind, name, state, position, result, started_at)
  SELECT md5(n::text), kind, name, state, position, result, started_at
  FROM inbox_steps, generate_series(1, $1) AS n
  WHERE run_id = (SELECT run_id FROM inbox_jobs WHERE unique_key = 'counters/0') ORDER BY 1;
VACUUM ANALYZE;
CHECKPOINT;
SQL
}
actors_history() { add_history 0; actors; }
actors_million() { add_history 1000000; actors; }
actors_old_snapshot() {
  add_history 0
  psql -qX "$url" -c "BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT pg_sleep(86400)" &
  actors
}
actors_size() {
  actors >/dev/null
  sql -c "SELECT 'disk_mb=' || pg_database_size(current_database()) / 1000000"
}
actors_keys_size() {
  actors_keys >/dev/null
  sql -c "SELECT 'bytes=' || pg_total_relation_size('inbox_replies') / count(*) FROM inbox_replies"
}

# Delays

delay_default() { ours delay enqueue; }
delay_transaction() { ours delay transaction; }
delay_graphile() { peer graphile paced; }
delay_insert() { ours delay insert; }
delay_record() { ours delay record; }
delay_child() { ours delay child; }
delay_ask() { ours delay ask; }
# With the enqueue itself, a job comes about every 20 ms.
delay_ten_processes() { ours delay enqueue --processes 10 --gap 18; }
delay_actor() { ours actors --in-flight 1; }
delay_restate() { peer restate --in-flight 1; }
delay_workerd() { peer workerd --in-flight 1; }
delay_other_process() { actors_other_process --in-flight 1; }

# One job a second gives few delays, so these measure for twice as long.
rarely() { measure=$(awk "BEGIN { print 2 * $measure }") "$@" --gap 1000; }
delay_rare() { rarely ours delay enqueue; }
delay_rare_transaction() { rarely ours delay transaction; }
delay_rare_graphile() { rarely peer graphile paced; }
delay_rare_insert() { rarely ours delay insert; }
delay_rare_record() { rarely ours delay record; }
delay_rare_child() { rarely ours delay child; }
delay_rare_ask() { rarely ours delay ask; }

# Idle services, in statements a second. They reach their lowest rate with WARM_UP=120.

count_idle() {
  local before
  track_statements
  ours delay "$@" &
  sleep "$warm_up"
  before=$(statement_count)
  sleep "$measure"
  awk "BEGIN { printf \"statements=%.1f\n\", ($(statement_count) - $before - 1) / $measure }"
  wait $!
}
idle_queue() { count_idle idle_queue; }
idle_actors() { count_idle idle_actors --types 30; }
