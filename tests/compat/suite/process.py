"""Runs programs and compares results."""

import contextlib
import shlex
import shutil
import socket
import subprocess
import time


class Failure(Exception):
    """Something that a release offered no longer works."""


def run(command, check=True, timeout=120, **options):
    words = [str(word) for word in command]
    if "input" not in options:
        options["stdin"] = subprocess.DEVNULL
    try:
        result = subprocess.run(words, capture_output=True, encoding="utf-8",
                                errors="surrogateescape", timeout=timeout,
                                check=False, **options)
    except (FileNotFoundError, subprocess.TimeoutExpired) as error:
        raise Failure(str(error)) from error
    if check and result.returncode != 0:
        raise Failure(f"{shlex.join(words)} exited with {result.returncode}:\n"
                      f"{result.stdout}{result.stderr}")
    return result


@contextlib.contextmanager
def background(command, **options):
    """Runs a program for the duration of the block, then kills it."""
    with subprocess.Popen([str(word) for word in command],
                          stdin=subprocess.DEVNULL, **options) as process:
        try:
            yield process
        finally:
            process.kill()


def wait_until(what, condition):
    deadline = time.monotonic() + 120
    while not condition():
        if time.monotonic() > deadline:
            raise Failure(f"timed out waiting for {what}")
        time.sleep(0.02)


def expect(what, actual, expected):
    if actual != expected:
        raise Failure(f"{what}:\n  expected {expected}\n  found    {actual}")


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return listener.getsockname()[1]


def empty_folder(folder):
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    return folder
