"""Sends one request to a NATS server on loopback, and prints the reply.

Usage: nats_request.py PORT SUBJECT BODY [CA_FILE PASSWORD]
Debian has no command-line client for NATS.
"""
import json
import socket
import sys

port, subject, body, *secure = sys.argv[1:]
connection = socket.create_connection(("127.0.0.1", int(port)), timeout=30)
connection.makefile("rb").readline()  # INFO comes before TLS starts.
login = {"verbose": False}
if secure:
    import ssl
    context = ssl.create_default_context(cafile=secure[0])
    connection = context.wrap_socket(connection, server_hostname="127.0.0.1")
    login.update({"user": "inbox", "pass": secure[1]})
connection.sendall(
    f"CONNECT {json.dumps(login)}\r\nSUB reply 1\r\n"
    f"PUB {subject} reply {len(body.encode())}\r\n{body}\r\n".encode())
replies = connection.makefile("rb")
for line in replies:
    if line.startswith(b"-ERR"):
        sys.exit(line.decode())
    if line.startswith(b"MSG"):
        print(replies.read(int(line.split()[-1])).decode())
        sys.exit(0)
sys.exit("the server closed the connection")
