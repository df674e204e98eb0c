#!/usr/bin/env bash
# A private RabbitMQ node for tests, on loopback:
#   rabbitmq.sh start DIR [secure] | topic DIR NAME | kill DIR | stop DIR
# `topic` declares a durable queue. While the file DIR/alarm exists, the node
# blocks publishers; it creates DIR/alarmed once it does.
#
# The node accepts no Erlang connections and runs no epmd, so rabbitmqctl cannot
# reach it. DIR/plain_url is a URL without TLS, for amqp-tools.
set -euo pipefail

# shellcheck source=tests/support/brokers/process.sh
source "$(dirname "$0")/process.sh"

# Debian's /usr/sbin/rabbitmq-server changes the user and the directories.
server=${INBOX_TEST_RABBITMQ_SERVER:-/usr/lib/rabbitmq/bin/rabbitmq-server}

# The ports lie below the range of outgoing connections, so they stay free while
# the node is down.
choose_ports() {
  python3 - >"$directory/ports" <<'PYTHON'
import random, socket
taken = []
while len(taken) < 3:
    candidate = socket.socket()
    try:
        candidate.bind(("127.0.0.1", random.randrange(5000, 10000)))
        taken.append(candidate)
    except OSError:
        pass
print(*(s.getsockname()[1] for s in taken))
PYTHON
}

configure() {
  local tls=''
  ! is_secure || tls="{ssl_listeners, [{\"127.0.0.1\", $tls_port}]},
    {ssl_options, [{certfile, \"$directory/ca.pem\"},
                   {keyfile, \"$directory/key.pem\"}]},"
  echo '[].' >"$directory/enabled_plugins"
  cat >"$directory/rabbitmq.config" <<CONFIG
[{rabbit, [
  {tcp_listeners, [{"127.0.0.1", $port}]}, $tls
  {default_user, <<"$user">>}, {default_pass, <<"$password">>},
  {max_message_size, 1048576},
  {vm_memory_high_watermark, 0.9}]}].
CONFIG
}

# Runs in the node once it has booted.
after_boot='file:write_file("ready", ""),
  Alarm = {resource_limit, disk, node()},
  Watch = fun Watch(Was) ->
    Is = filelib:is_file("alarm"),
    case {Was, Is} of
      {false, true} -> rabbit_alarm:set_alarm({Alarm, []}),
                       rabbit_alarm:get_alarms(), file:write_file("alarmed", "");
      {true, false} -> rabbit_alarm:clear_alarm(Alarm), file:delete("alarmed");
      _ -> ok
    end,
    timer:sleep(200), Watch(Is)
  end,
  spawn(fun() -> Watch(false) end).'

# RUNNING_UNDER_SYSTEMD makes the server's script replace itself with the node.
# ERL_AFLAGS also reaches the second Erlang system that it runs to start epmd.
launch_node() {
  local node=inbox$port@localhost
  cd "$directory"
  launch env HOME="$directory" RUNNING_UNDER_SYSTEMD=true \
    ERL_EPMD_PORT="$unused_port" ERL_CRASH_DUMP_SECONDS=0 ERL_MAX_PORTS=4096 \
    RABBITMQ_NODENAME="$node" RABBITMQ_CONF_ENV_FILE="$directory/none" \
    RABBITMQ_CONFIG_FILE="$directory/rabbitmq.config" \
    RABBITMQ_CONFIG_FILES="$directory/none" \
    RABBITMQ_ADVANCED_CONFIG_FILE="$directory/none.config" \
    RABBITMQ_ENABLED_PLUGINS_FILE="$directory/enabled_plugins" \
    RABBITMQ_MNESIA_BASE="$directory/data" RABBITMQ_LOG_BASE="$directory/logs" \
    RABBITMQ_SERVER_ERL_ARGS='+S 1 +SDcpu 1 +SDio 2 +sbwt none +sbwtdcpu none +sbwtdio none' \
    ERL_AFLAGS="-start_epmd false -dist_listen false -erl_epmd_port $unused_port" \
    "$server" -sname "$node" -eval "${after_boot//$'\n'/ }"
}

start() {
  local port tls_port unused_port user=guest password=guest
  [[ -x $server ]] || fail "rabbitmq-server is not installed"
  [[ -s $directory/ports ]] || choose_ports
  read -r port tls_port unused_port <"$directory/ports"
  ! is_secure || user=inbox password=$(<"$directory/password")
  if ! is_running; then
    configure
    launch_node
  fi
  await test -e "$directory/ready"
  echo "amqp://$user:$password@127.0.0.1:$port" >"$directory/plain_url"
  if is_secure; then
    echo "amqps://$user:$password@127.0.0.1:$tls_port?ca_file=$directory/ca.pem"
  else
    cat "$directory/plain_url"
  fi
}

make_topic() {
  amqp-declare-queue --url "$(<"$directory/plain_url")" --durable \
    --queue "$1" >/dev/null
}

dispatch "$@"
