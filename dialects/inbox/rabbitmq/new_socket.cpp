#include "inbox/rabbitmq/new_socket.hpp"

#include <cstdlib>

#include <unistd.h>

namespace inbox::rabbitmq {

namespace {

/// rabbitmq-c does not load the system's authorities by itself.
std::string system_ca_file() {
  if (const char* named = std::getenv("SSL_CERT_FILE"))
    return named;
  for (const char* path :
       {"/etc/pki/tls/certs/ca-bundle.crt", "/etc/ssl/cert.pem"})
    if (::access(path, R_OK) == 0)
      return path;
  return "/etc/ssl/certs/ca-certificates.crt";
}

expected<void> configure_tls(amqp_socket_t* socket, const address& broker) {
  amqp_ssl_socket_set_verify_peer(socket, 1);
  amqp_ssl_socket_set_verify_hostname(socket, 1);
  amqp_ssl_socket_set_ssl_versions(socket, AMQP_TLSv1_2, AMQP_TLSvLATEST);
  const auto ca_file = broker.ca_file.empty() ? system_ca_file()
                                              : broker.ca_file;
  if (amqp_ssl_socket_set_cacert(socket, ca_file.c_str()) != AMQP_STATUS_OK)
    return refuse(errc::connect, "cannot read certificates from " + ca_file
                                   + "; check the RabbitMQ URL's ca_file");
  if (!broker.cert_file.empty()
      && amqp_ssl_socket_set_key(socket, broker.cert_file.c_str(),
                                 broker.key_file.c_str())
           != AMQP_STATUS_OK)
    return refuse(errc::connect,
                  "cannot read the RabbitMQ URL's cert_file or key_file");
  return {};
}

} // namespace

expected<amqp_socket_t*> new_socket(amqp_connection_state_t state,
                                    const address& broker) {
  amqp_socket_t* socket = nullptr;
  if (state)
    socket = broker.tls ? amqp_ssl_socket_new(state)
                        : amqp_tcp_socket_new(state);
  if (!socket)
    return refuse(errc::connect, "rabbitmq-c could not create a socket");
  if (!broker.tls)
    return socket;
  return configure_tls(socket, broker).transform([&] { return socket; });
}

} // namespace inbox::rabbitmq
