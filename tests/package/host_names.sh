#!/usr/bin/env bash
# The installed headers compile after Qt's keyword macros, in a program that has
# a global type for each name that the headers give to a type or a namespace.
#   host_names.sh COMPILER PREFIX
set -euo pipefail
# shellcheck source=tests/package/header_checks.sh
source "$(dirname "$0")/header_checks.sh"
compiler=$1 prefix=$2
read_package "$prefix"

# Keywords, and the global names of libinbox and of the libraries that it uses.
reserved='enum|namespace|inbox|std|caf|nlohmann|pqxx|sql|SQLite|sqlite3|pg_conn|PGconn'
mapfile -t names < <(cd "$prefix/include" && sed -E 's,//.*|".*",,' "${headers[@]}" \
  | grep -oP '\b(enum class|struct|class|union|enum|using|concept|namespace) \K\w+' \
  | sort -u | grep -vxE "$reserved")
[[ " ${names[*]} " == *" service "* ]] || { echo "the headers' names were not found"; exit 1; }

{
  printf 'enum class %s {};\n' "${names[@]}"
  include_after_qt "${headers[@]}"
  [[ ${headers[*]} != *worker_node.hpp* ]] \
    || echo 'void configure(inbox::worker_node_settings& node) { node.set_slots(8); }'
} | "$compiler" "${flags[@]}" -xc++ -
echo "${#headers[@]} headers compile beside ${#names[@]} global names"
