#!/usr/bin/env bash
# The files that start inboxctl elsewhere, tried as far as a machine without
# them can: systemd reads the unit without a word, and the Dockerfile copies
# what exists and installs the packages of the libraries that inboxctl loads.
#   deployment.sh SOURCE_DIRECTORY INBOXCTL
set -euo pipefail
cd "$1"
inboxctl=$2
wrong=0
complain() {
  echo "$*"
  wrong=1
}

check_unit() {
  if ! command -v systemd-analyze >/dev/null; then
    echo "SKIPPED: systemd-analyze is not installed"
    [[ -z ${CI:-} ]] || wrong=1
    return
  fi
  local folder said
  folder=$(mktemp -d)
  sed "s|^ExecStart=inboxctl |ExecStart=$inboxctl |" config/inboxctl.service \
    >"$folder/inboxctl.service"
  said=$(systemd-analyze verify --man=no "$folder/inboxctl.service" 2>&1) \
    || complain "systemd refuses config/inboxctl.service"
  rm -r "$folder"
  [[ -z $said ]] || complain "$said"
}

check_sources() {
  local source
  for source in $(sed -n 's/^COPY \([^-].*\) [^ ]*$/\1/p' config/Dockerfile); do
    [[ -e $source ]] || complain "config/Dockerfile copies no such file: $source"
  done
}

# The packages of the libraries that the program itself names; what those need
# comes with them. Debian's image has the C and C++ libraries.
needed_packages() {
  local name file files=()
  for name in $(objdump -p "$inboxctl" | awk '$1 == "NEEDED" { print $2 }'); do
    file=$(ldd "$inboxctl" | awk -v name="$name" '$1 == name { print $3 }')
    # Below /usr or not, whatever the package says of itself.
    [[ -z $file ]] || files+=("$file" "/usr${file#/usr}")
  done
  dpkg-query -S "${files[@]}" 2>/dev/null | sed 's/:.*//' | sort -u \
    | grep -vxE 'libc6|libgcc-s1|libstdc\+\+6'
}

installed_packages() {
  sed -n '/^FROM debian:.*-slim/,$ s/^    \([a-z0-9.+-]*\) \\$/\1/p' \
    config/Dockerfile | grep -vx ca-certificates
}

# Another Debian than the Dockerfile's has other versions in their names.
check_packages() {
  local normalize=
  grep -q "^FROM debian:$(. /etc/os-release; echo "$VERSION_CODENAME")-slim" \
    config/Dockerfile || normalize='s/-\?[0-9].*//'
  # A build with its own CAF does not need Debian's.
  local unused='^$'
  [[ $(needed_packages) == *libcaf-* ]] || unused='^libcaf-'
  diff <(installed_packages | grep -v "$unused" | sed "$normalize") \
    <(needed_packages | sed "$normalize") \
    || complain "the packages above: < config/Dockerfile has, > inboxctl needs"
}

check_unit
check_sources
check_packages
exit $wrong
