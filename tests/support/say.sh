# Sourced by scripts: says what happens, and picks ports.

say() { printf '== %s\n' "$*"; }
die() { printf 'failed: %s\n' "$*" >&2; exit 1; }

# A random port below those that the kernel gives to outgoing connections, which
# could take it while a test has its server stopped.
server_port() { echo $((20000 + SRANDOM % 12000)); }
