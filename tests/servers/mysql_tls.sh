#!/bin/bash
# Verified TLS and client certificates.
#   mysql_tls.sh INBOXCTL
client_libraries=$(ldd "$1")
# shellcheck source=/dev/null
source "$(dirname "${BASH_SOURCE[0]}")/mysql_own_server.sh"

# certificate NAME COMMON_NAME [OPTION...]: writes NAME.pem and NAME.key.
certificate() {
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes \
    -days 2 -subj "/CN=$2" -out "$1.pem" -keyout "$1.key" "${@:3}" 2>/dev/null
  chmod 644 "$1.key"
}

# MariaDB's client library 3.4 verifies less if the host is 127.0.0.1.
host=127.0.0.2

# doctor CODE [SETTINGS [USER]]
doctor() {
  configure "$(url "${2:-}" "${3:-}" "$host")"
  expect "$1" doctor
}

serve_tls_as() {
  restart_mariadb --innodb-log-file-size=32M "--ssl-ca=$PWD/ca.pem" \
    "--ssl-cert=$PWD/$1.pem" "--ssl-key=$PWD/$1.key" \
    --require-secure-transport=ON "--bind-address=$host"
}

signed=(-CA ca.pem -CAkey ca.key -addext 'basicConstraints=CA:FALSE')
certificate ca authority
certificate other-ca stranger
certificate server server "${signed[@]}" -addext "subjectAltName=IP:$host"
certificate misnamed db.example "${signed[@]}"
certificate client worker "${signed[@]}"
echo true >handler

say "a server without TLS"
# MariaDB 11.4 and later would make a certificate.
start_server --skip-ssl "--bind-address=$host"
configure "$(url '' '' "$host")"
create_tables
sql -e "CREATE USER certified@'127.0.0.1' REQUIRE X509;
  GRANT ALL ON inbox.* TO certified@'127.0.0.1'"
doctor 0
omits TLS
doctor 1 tls=true
doctor 1 tls=verify
prints "has TLS enabled"

say "a server that requires TLS"
serve_tls_as server
if [[ $client_libraries == *libmysqlclient* ]]; then # Oracle's encrypts unasked
  doctor 0
else
  doctor 1
  prints "requires TLS"
fi
doctor 1 tls=false
doctor 0 tls=true
prints "not verified"
expect 0 serve --until-empty
prints "not verified"

say "verification"
doctor 0 ca=ca.pem
omits "not verified"
doctor 1 ca=other-ca.pem
prints "is signed by"
omits "check host and port"
doctor 1 ca=missing.pem
doctor 1 tls=verify
SSL_CERT_FILE=$PWD/ca.pem doctor 0 tls=verify
omits "not verified"

say "client certificates"
doctor 1 ca=ca.pem certified
prints "client certificate"
doctor 0 'ca=ca.pem&cert=client.pem&key=client.key' certified
cat client.pem client.key >both.pem
doctor 0 'ca=ca.pem&cert=both.pem' certified
doctor 1 'ca=ca.pem&cert=other-ca.pem&key=other-ca.key' certified

say "a certificate for another host"
serve_tls_as misnamed
doctor 1 ca=ca.pem
prints "names the URL's host"
SSL_CERT_FILE=$PWD/ca.pem doctor 1 tls=verify
doctor 0 tls=true
