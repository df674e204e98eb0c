# shellcheck shell=bash
# Sourced by the cost tests: servers that log the cost of each statement.
for script in say postgres pgbouncer mariadb redis; do
  # shellcheck source=/dev/null
  source "$(dirname "${BASH_SOURCE[0]}")/../../support/$script.sh"
done
trap 'stop_pgbouncer; stop_postgres; stop_mariadb; stop_redis' EXIT
trap 'exit 143' INT TERM
unset INBOX_TEST_MYSQL_URL INBOX_TEST_REDIS_URL

# start_metered postgres|pgbouncer|mysql|sqlite
start_metered() {
  case $1 in
    postgres | pgbouncer)
      start_postgres autovacuum=off shared_buffers=512MB log_line_prefix="''" \
        shared_preload_libraries=auto_explain auto_explain.log_min_duration=0 \
        auto_explain.log_analyze=on auto_explain.log_buffers=on \
        auto_explain.log_timing=off auto_explain.log_format=json \
        log_min_messages=log logging_collector=on log_filename=plans \
        log_rotation_size=0 log_rotation_age=0
      [[ $1 == postgres ]] || start_pgbouncer ;;
    mysql)
      # Index entries that a pushed condition rejects would not be counted.
      start_mariadb --innodb-buffer-pool-size=512M --innodb-stats-auto-recalc=OFF \
        --slow-query-log --slow-query-log-file=statements --long-query-time=0 \
        --optimizer-switch=index_condition_pushdown=off ;;
  esac
}
