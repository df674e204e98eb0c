#!/usr/bin/env python3
"""Adds a delay to each round trip between two ports of 127.0.0.1.

    delay_proxy.py PORT SERVER_PORT MILLISECONDS
"""

import contextlib
import queue
import socket
import sys
import threading
import time
from collections.abc import Callable, Iterator

HOST = "127.0.0.1"


def spawn(work: Callable[..., None], *arguments: object) -> None:
    threading.Thread(target=work, args=arguments, daemon=True).start()


def received(source: socket.socket) -> Iterator[bytes]:
    with contextlib.suppress(OSError):
        while data := source.recv(1 << 16):
            yield data


def delayed(source: socket.socket, seconds: float) -> Iterator[bytes]:
    """Keeps reading meanwhile, so that pipelined requests share one delay."""
    held: queue.SimpleQueue[tuple[float, bytes] | None] = queue.SimpleQueue()

    def hold() -> None:
        for data in received(source):
            held.put((time.monotonic() + seconds, data))
        held.put(None)

    spawn(hold)
    while item := held.get():
        due, data = item
        time.sleep(max(0, due - time.monotonic()))
        yield data


def forward(chunks: Iterator[bytes], target: socket.socket) -> None:
    with contextlib.suppress(OSError):
        target.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        for data in chunks:
            target.sendall(data)
        target.shutdown(socket.SHUT_WR)


def serve(client: socket.socket, server_port: int, seconds: float) -> None:
    with client, socket.create_connection((HOST, server_port)) as server:
        spawn(forward, delayed(client, seconds), server)
        forward(received(server), client)


def main(port: str, server_port: str, milliseconds: str) -> None:
    with socket.create_server((HOST, int(port))) as listener:
        while True:
            client, _ = listener.accept()
            spawn(serve, client, int(server_port), float(milliseconds) / 1000)


if __name__ == "__main__":
    if len(sys.argv) != 4:
        sys.exit(__doc__)
    main(*sys.argv[1:])
