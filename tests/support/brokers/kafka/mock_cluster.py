"""Runs librdkafka's mock cluster: mock_cluster.py DIRECTORY

Writes the brokers' addresses to DIRECTORY/brokers. Each connection to the
loopback port in DIRECTORY/control carries one command, and gets "ok" back:

    down | up              disconnects or restores all brokers
    topic NAME PARTITIONS  creates a topic
    topic_error NAME CODE  sets the topic's error in metadata; 0 clears it
    leaderless NAME NUMBER takes the leader from that partition
    fail API CODE...       fails the next requests with that API key
    forget GROUP GENERATION MEMBER TOPIC
                           removes the group's offset of partition 0
"""

import ctypes
import pathlib
import socket
import struct
import sys

BROKERS = 3
UNKNOWN_TOPIC = 3
TOPIC_EXISTS = 36
OFFSET_COMMIT = 8

kafka = ctypes.CDLL("librdkafka.so.1")
kafka.rd_kafka_new.restype = ctypes.c_void_p
kafka.rd_kafka_mock_cluster_new.restype = ctypes.c_void_p
kafka.rd_kafka_mock_cluster_bootstraps.restype = ctypes.c_char_p


def forget_offset(cluster, group, generation, member, topic):
    """Commits -1, which means no offset. Only the coordinator accepts it."""
    def text(word):
        return struct.pack(">h", len(word)) + word

    request = (struct.pack(">hhi", OFFSET_COMMIT, 2, 0) + text(b"test")
               + text(group) + struct.pack(">i", int(generation))
               + text(member) + struct.pack(">qi", -1, 1) + text(topic)
               + struct.pack(">iiq", 1, 0, -1) + text(b""))
    for address in kafka.rd_kafka_mock_cluster_bootstraps(cluster).split(b","):
        host, port = address.decode().split(":")
        with socket.create_connection((host, int(port))) as broker:
            broker.sendall(struct.pack(">i", len(request)) + request)
            broker.recv(4096)


def execute(cluster, verb, *words):
    """Returns Kafka's error code."""
    if verb in (b"down", b"up"):
        change = getattr(kafka, "rd_kafka_mock_broker_set_" + verb.decode())
        return max(change(cluster, n + 1) for n in range(BROKERS))
    if verb == b"topic":
        code = kafka.rd_kafka_mock_topic_create(
            cluster, words[0], int(words[1]), BROKERS)
        return 0 if code == TOPIC_EXISTS else code
    if verb == b"topic_error":
        kafka.rd_kafka_mock_topic_set_error(cluster, words[0], int(words[1]))
        return 0
    if verb == b"leaderless":
        return kafka.rd_kafka_mock_partition_set_leader(
            cluster, words[0], int(words[1]), -1)
    if verb == b"forget":
        forget_offset(cluster, *words)
        return 0
    if verb == b"fail":
        codes = [int(word) for word in words[1:]]
        kafka.rd_kafka_mock_push_request_errors_array(
            cluster, int(words[0]), ctypes.c_size_t(len(codes)),
            (ctypes.c_int * len(codes))(*codes))
        return 0
    return -1


def main(directory):
    client = kafka.rd_kafka_new(0, None, None, ctypes.c_size_t(0))
    cluster = ctypes.c_void_p(
        kafka.rd_kafka_mock_cluster_new(ctypes.c_void_p(client), BROKERS))
    kafka.rd_kafka_mock_topic_set_error(cluster, b"missing", UNKNOWN_TOPIC)
    control = socket.create_server(("127.0.0.1", 0))
    (directory / "brokers").write_bytes(
        kafka.rd_kafka_mock_cluster_bootstraps(cluster))
    (directory / "control").write_text(str(control.getsockname()[1]))
    (directory / "ready").touch()
    while True:
        connection, _ = control.accept()
        with connection, connection.makefile("rb") as lines:
            code = execute(cluster, *lines.readline().split() or [b""])
            connection.sendall(b"error %d\n" % code if code else b"ok\n")


if __name__ == "__main__":
    main(pathlib.Path(sys.argv[1]))
