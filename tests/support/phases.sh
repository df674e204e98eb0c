# shellcheck shell=bash
# Sourced by scripts: measures their phases, in the file $phases.

# phase NAME COMMAND...: runs the command and records how long it took. The CPU
# time includes only processes that have ended, so not the shared servers'.
phase() {
  local TIMEFORMAT="$1|%0R|%0U|%0S"
  { time "${@:2}" 2>&3; } 3>&2 2>>"${phases:?}"
}

# Phases may overlap, so the total elapsed time is that of the script.
print_phases() {
  awk -F '|' -v elapsed="$SECONDS" '
    function row(name, wall, cpu) { printf "  %-20s %6d s %6d s\n", name, wall, cpu }
    BEGIN { printf "  %-20s %8s %8s\n", "phase", "elapsed", "CPU" }
    { row($1, $2, $3 + $4); cpu += $3 + $4 }
    END { row("total", elapsed, cpu) }' "$phases"
}
