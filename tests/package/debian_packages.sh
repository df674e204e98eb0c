#!/usr/bin/env bash
# cpack makes two Debian packages of a build, each with what belongs into it,
# and a first job runs from them.
#   debian_packages.sh BUILD_FOLDER
set -euo pipefail
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cpack --config "$1/CPackConfig.cmake" -B "$work" >"$work/log" 2>&1 \
  || { cat "$work/log"; exit 1; }
wrong=0

files_of() {
  dpkg-deb --fsys-tarfile "$work"/"$1"_*.deb | tar t | grep -v '/$' | sort
}

expect_dependency() {
  dpkg-deb --field "$work"/"$1"_*.deb Depends | grep -q "$2" && return
  echo "$1 does not depend on $2"
  wrong=1
}

# The program has these files and no others.
diff - <(files_of inboxctl) <<'TEXT' || wrong=1
./usr/bin/inboxctl
./usr/bin/inboxctl-guard
./usr/bin/inboxctl-launch
./usr/lib/systemd/system/inboxctl.service
./usr/share/bash-completion/completions/inboxctl
./usr/share/doc/inboxctl/changelog.Debian.gz
./usr/share/doc/inboxctl/changelog.gz
./usr/share/doc/inboxctl/copyright
./usr/share/fish/vendor_completions.d/inboxctl.fish
./usr/share/inboxctl/Dockerfile
./usr/share/inboxctl/grafana.json
./usr/share/inboxctl/inbox.rules.yml
./usr/share/inboxctl/inboxctl.example.toml
./usr/share/inboxctl/worker.mjs
./usr/share/inboxctl/worker.py
./usr/share/man/man1/inboxctl.1.gz
./usr/share/zsh/vendor-completions/_inboxctl
TEXT
for library in libcaf-core libcurl libhiredis libnats librabbitmq librdkafka; do
  expect_dependency inboxctl "$library"
done

# Services are built with these, among others.
files_of libinbox-dev >"$work/files"
for file in include/inbox/{inbox,version}.hpp \
  lib/libinbox_{core,actors,redis,nats,rabbitmq,kafka,http,transports}.a \
  lib/cmake/inbox/inbox-config.cmake lib/pkgconfig/inbox-actors.pc; do
  grep -qx "./usr/$file" "$work/files" && continue
  echo "libinbox-dev lacks /usr/$file"
  wrong=1
done
expect_dependency libinbox-dev libcaf-dev
expect_dependency libinbox-dev librdkafka-dev

# The commands with which apps/quickstart ends, outside the checkout.
commands=$(grep '^  inboxctl ' "$(dirname "$0")/../../apps/quickstart")
dpkg-deb --extract "$work"/inboxctl_*.deb "$work/root"
mkdir "$work/first"
output=$(cd "$work/first" && PATH=$work/root/usr/bin:$PATH bash -ec "$commands" 2>&1) \
  || wrong=1
if [[ $output != *hello* || $output != *"1 acked"* ]]; then
  echo "the first job did not run from the package: $output"
  wrong=1
fi
exit $wrong
