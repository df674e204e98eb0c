#!/bin/bash
# A program that names a function of a later SQLite does not start with the
# oldest one that the manual allows.
#   sqlite_functions.sh SOURCE
set -euo pipefail
after_3_35='(total_)?changes64|autovacuum_pages|error_offset|vtab_(distinct|in|rhs_value)'
after_3_35+='|db_name|value_encoding|is_interrupted|stmt_explain|[gs]et_clientdata|setlk_timeout'
after_3_35+='|set_errmsg|db_status64'
if grep -rnE "sqlite3_($after_3_35)" "$1"/{dialects,apps} --include='*.[ch]pp'; then
  echo "SQLite 3.35 lacks these functions" >&2
  exit 1
fi
