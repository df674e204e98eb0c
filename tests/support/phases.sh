# shellcheck shell=bash
# Sourced by scripts: measures their phases, in the file $phases.

# phase NAME COMMAND...: runs the command and records how long it took. The CPU
# time includes only processes that have ended, so not the shared servers'.
phase() {
  local TIMEFORMAT="$1|%0R|%0U|%0S"
  { time "${@:2}" 2>&3; } 3>&2 2>>"${phases:?}"
}

# quietly COMMAND...: prints the output only if the command fails, and leaves it in
# the folder $reports.
quietly() {
  "$@" >"${reports:?}/output" 2>&1 || { cat "$reports/output"; return 1; }
}

# record_server NAME PID_FILE: records the CPU time of a running server so far.
record_server() {
  awk -v name="$1" -v ticks="$(getconf CLK_TCK)" \
    '{ printf "%s|0|%d|0\n", name, ($14 + $15 + $16 + $17) / ticks }' \
    "/proc/$(head -n 1 "$2")/stat" >>"${phases:?}" || true
}

# Adds up the phases of one name. Phases may overlap, so the total elapsed time is
# that of the script.
print_phases() {
  awk -F '|' -v elapsed="$SECONDS" '
    function row(name, wall, cpu) { printf "  %-28s %6d s %6d s\n", name, wall, cpu }
    !($1 in wall) { names[++count] = $1 }
    { wall[$1] += $2; cpu[$1] += $3 + $4; total += $3 + $4 }
    END {
      printf "  %-28s %8s %8s\n", "phase", "elapsed", "CPU"
      for (n = 1; n <= count; ++n)
        row(names[n], wall[names[n]], cpu[names[n]])
      row("total", elapsed, total)
    }' "$phases"
}
