# shellcheck shell=bash
# Sourced by scripts that start a server.

# Prints a port on which nothing listens. It is below the ports that the kernel
# gives to outgoing connections, so it stays free while the server restarts.
free_port() {
  local candidate
  while :; do
    candidate=$((12000 + SRANDOM % 20000))
    (: <"/dev/tcp/127.0.0.1/$candidate") 2>/dev/null || break
  done
  echo "$candidate"
}
