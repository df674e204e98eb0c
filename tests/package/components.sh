#!/usr/bin/env bash
# Configures the project beside missing, old and differently packaged libraries.
#   components.sh SOURCE_DIRECTORY [CMAKE_OPTION...]
set -euo pipefail
project=$1
shift
options=("$@")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

# configure EXIT_CODE OPTION...: starts from the defaults of the components.
configure() {
  local expected=$1 code=0
  shift
  echo "== $*"
  cmake -S "$project" -B build -G Ninja "${options[@]}" -U 'CMAKE_DISABLE_FIND_*' \
    -U '*_LIBRARY' -U CMAKE_PREFIX_PATH \
    -DINBOX_{ACTORS,APPS,NODES,HTTP,KAFKA,POSTGRES}=AUTO \
    -DINBOX_TESTS=OFF "$@" >output 2>&1 || code=$?
  [[ $code -eq $expected ]] || { cat output; exit 1; }
}

# has FILE TEXT: CMake breaks its lines anywhere.
has() {
  [[ $(tr -s ' \n' ' ' <"$1") == *"$2"* ]] || { cat output; echo "not in $1: $2"; exit 1; }
}

# package NAME VERSION TARGET LINK
package() {
  mkdir -p "prefix/share/$1"
  echo "add_library($3 INTERFACE IMPORTED)
    target_link_libraries($3 INTERFACE $4)
    set($1_VERSION $2)" >"prefix/share/$1/$1Config.cmake"
}

configure 0 -DCMAKE_DISABLE_FIND_PACKAGE_OpenSSL=ON -DCMAKE_PREFIX_PATH=/usr
has output "the component http is left out, because it needs OpenSSL, which was not found"
configure 1 -DCMAKE_DISABLE_FIND_PACKAGE_OpenSSL=ON -DINBOX_HTTP=ON
has output "(on Debian, install libssl-dev). To build without it, configure with -DINBOX_HTTP=OFF"
configure 1 -DINBOX_ACTORS=OFF -DINBOX_NODES=ON
has output "the component nodes needs the component actors"

package httplib 0.43.2 httplib::httplib httplib_from_package
package hiredis 1.3.0 hiredis::hiredis hiredis_from_package
package hiredis_ssl 1.3.0 hiredis::hiredis_ssl tls_from_package
package libpqxx 8.0.1 libpqxx::pqxx pqxx_from_package
package RdKafka 1.8.0 RdKafka::rdkafka rdkafka_from_package
package cnats 3.10.1 cnats::nats_static nats_from_package
PATH=$PATH:$work/prefix/bin configure 0
if grep -o '[a-z]*_from_package' build/build.ninja; then
  echo "a prefix on the PATH replaced the system's libraries"
  exit 1
fi

export CMAKE_PREFIX_PATH=$work/prefix
configure 0 -DCMAKE_FIND_PACKAGE_PREFER_CONFIG=ON
for library in httplib hiredis tls pqxx nats; do
  has build/build.ninja "-l${library}_from_package"
done
has build/build.ninja -DINBOX_HIREDIS_HAS_TLS
has build/inbox-monitor.pc "Requires: inbox-actors Libs:"
has output "Pqxx 8.0.1, "
has output "kafka is left out, because it needs Rdkafka 1.9 or later, and 1.8.0 was found"

configure 0 -DINBOX_KAFKA=ON
has output "the component kafka needs Rdkafka 1.9 or later"
has build/build.ninja -lrdkafka_from_package
