# shellcheck shell=bash
# Sourced by tests/run.

# summarize_failures LOG: prints the first failed checks and the last lines of
# each test that failed, from a log of ctest.
summarize_failures() {
  awk '/^<end of output>$/ { end = NR }
       /^[0-9]+\/[0-9]+ Test: / { name = $3 }
       /^Output:$/ { start = NR + 2 }
       /^Test Fail(ed\.| Reason:)$/ {
         print "== the end of " name
         for (n = start + (shown = 0); n < end - 8 && shown < 5; ++n)
           if (line[n] ~ /^(!!|REQUIRED)/ && ++shown)
             print substr(line[n], 1, 400)
         for (n = (end - 8 > start ? end - 8 : start); n < end; ++n)
           if (line[n] !~ /^(\*\* |\+-|$)/)
             print substr(line[n], 1, 400)
       }
       { line[NR] = $0 }' "$1"
}
