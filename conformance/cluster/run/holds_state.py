#!/usr/bin/env python3
"""Holds much of what Linux can give a process, waits, and prints what has become of it.

A run that goes on from a checkpoint during the wait must print what a run from nothing does.
"""

import fcntl
import mmap
import os
import select
import signal
import socket
import struct
import threading
import time
from collections.abc import Callable, Iterator
from pathlib import Path

Holder = Iterator[object]
WAIT = 3


def files() -> Holder:
    """Offsets that descriptors share, a file without a name, links, modes, times and inodes."""
    Path("/var/held").write_text("0123456789")
    os.link("/var/held", "/var/linked")
    Path("/var/pointer").symlink_to("held")
    Path("/var/held").chmod(0o640)
    os.utime("/var/held", (1, 2))
    first = os.open("/var/held", os.O_RDWR)
    second = os.dup(first)
    other = os.open("/var/held", os.O_RDONLY)
    os.read(first, 2)
    nameless = os.memfd_create("held")
    os.write(nameless, b"still here")
    Path("/run/own").touch()
    with Path("/etc/passwd").open("a") as copied:
        copied.write("\n")
    names = ("/var/held", "/run/own", "/etc/passwd")
    inodes = [Path(name).stat().st_ino for name in names]
    os.chdir("/var")
    os.umask(0o027)
    yield None
    status = Path("pointer").stat()
    yield (
        [os.read(fd, 2) for fd in (first, second, other)],
        os.pread(nameless, 20, 0),
        (oct(status.st_mode), status.st_nlink, status.st_mtime, os.umask(0)),
        [Path(name).stat().st_ino for name in names] == inodes,
    )


def locks() -> Holder:
    """A lock on a range keeps a child out of just that range."""
    fd = os.open("/run/locked", os.O_RDWR | os.O_CREAT)
    fcntl.lockf(fd, fcntl.LOCK_EX, 10, 5)
    yield None
    child = os.fork()
    if child == 0:
        refused = 0
        for bit, start in enumerate((4, 5, 14, 15)):
            try:
                fcntl.lockf(fd, fcntl.LOCK_EX | fcntl.LOCK_NB, 1, start)
            except OSError:
                refused |= 1 << bit
        os._exit(refused)
    yield os.waitpid(child, 0)[1] >> 8


def memory() -> Holder:
    """Large memory comes from the checkpoint's file, but must be anonymous for madvise."""
    large = mmap.mmap(-1, 4 << 20, flags=mmap.MAP_PRIVATE)
    large.write(b"x" * len(large))
    grown = bytearray(b"y" * (3 << 20))
    shared = mmap.mmap(-1, 4096)
    shared[:2] = b"ab"
    child = os.fork()
    if child == 0:
        time.sleep(WAIT)
        shared[2:3] = b"c"
        os._exit(7)
    yield None
    large.madvise(mmap.MADV_DONTNEED, 1 << 20, 4096)
    grown.extend(b"z" * (8 << 20))
    yield os.waitpid(child, 0)[1], shared[:3], large[(1 << 20) - 1 :][:2], grown.count(b"y")


def sockets() -> Holder:
    """A listener in a file, a connection with its peer, TCP, and an edge that was taken."""
    listener = socket.socket(socket.AF_UNIX)
    listener.bind("/run/held.socket")
    listener.listen(1)
    child = os.fork()
    if child == 0:
        client = socket.socket(socket.AF_UNIX)
        client.connect("/run/held.socket")
        client.send(client.recv(9))
        os._exit(0)
    accepted, _ = listener.accept()
    server = socket.create_server(("127.0.0.1", 7000))
    near = socket.create_connection(("127.0.0.1", 7000))
    far, _ = server.accept()
    watcher = select.epoll()
    watcher.register(accepted, select.EPOLLOUT | select.EPOLLET)
    watcher.register(far, select.EPOLLIN)
    watcher.poll(0)
    yield None
    quiet = watcher.poll(0)
    near.send(b"over tcp")
    ready = [fd == far.fileno() for fd, _ in watcher.poll(1)]
    peer = struct.unpack("3i", accepted.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, 12))[0]
    accepted.send(b"echo")
    others = [socket.socket(socket.AF_UNIX, socket.SOCK_STREAM | socket.SOCK_NONBLOCK) for _ in "abc"]
    queued = [other.connect_ex("/run/held.socket") == 0 for other in others]
    echo = accepted.recv(9), accepted.getsockname(), os.waitpid(child, 0)[1]
    yield quiet, ready, far.recv(9), peer == child, echo, queued


def threads() -> Holder:
    """A thread that waits for a counter, a semaphore, and a timer with its handler."""
    counter = os.eventfd(0)
    semaphore = os.eventfd(3, os.EFD_SEMAPHORE)
    heard: list[int] = []
    waiter = threading.Thread(target=lambda: heard.append(os.eventfd_read(counter)))
    waiter.start()
    signal.signal(signal.SIGALRM, lambda number, _: heard.append(number))
    signal.setitimer(signal.ITIMER_REAL, WAIT - 0.5)
    yield None
    os.eventfd_write(counter, 5)
    waiter.join()
    yield heard, os.eventfd_read(semaphore), Path("/proc/self/cmdline").read_bytes()[-9:]


def users() -> Holder:
    """A child that has become another user, and leads a session."""
    child = os.fork()
    if child == 0:
        os.setsid()
        os.setgid(12)
        os.setuid(34)
        time.sleep(WAIT)
        os._exit(os.getuid() + os.getgid() + (os.getsid(0) == os.getpid()))
    yield None
    yield os.waitpid(child, 0)[1] >> 8


def main() -> None:
    """Children come first: they must not share the epoll instance."""
    kinds: list[Callable[[], Holder]] = [users, memory, files, locks, sockets, threads]
    holders = [(kind.__name__, kind()) for kind in kinds]
    for _, holder in holders:
        next(holder)
    time.sleep(WAIT)
    for name, holder in reversed(holders):
        print(name, next(holder), flush=True)


if __name__ == "__main__":
    main()
