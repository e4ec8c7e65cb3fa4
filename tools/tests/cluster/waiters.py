"""Threads and processes that wait for descriptors, for cluster_costs_test.

usage: waiters.py crowd IDLE   a child answers 2,000 times while so many others wait for a pipe
       waiters.py corners      waits that are easy to lose; each prints a line when it has ended
"""

import ctypes
import os
import select
import signal
import socket
import sys
import threading
import time


def child(work):
    if os.fork() == 0:
        work()
        os._exit(0)


def later(work):
    """Another process does it, when this one waits."""
    child(lambda: (time.sleep(1), work(), time.sleep(60)))


def poll(fd):
    polled = select.poll()
    polled.register(fd, select.POLLIN)
    return polled.poll(5000)


def epoll(fd):
    with select.epoll() as instance:
        instance.register(fd, select.EPOLLIN)
        return instance.poll(5)


def crowd(idle):
    for number in range(idle):
        reader, _ = os.pipe()
        wait = (poll, epoll, lambda fd: os.read(fd, 1))[number % 3]
        child(lambda: wait(reader))
    ours, theirs = socket.socketpair()
    child(lambda: [theirs.send(theirs.recv(1)) for _ in range(2000)])
    for _ in range(2000):
        ours.send(b'x')
        ours.recv(1)


def tell(name, wait):
    begin = time.monotonic()
    wait()
    os.write(1, f'{name}: after {time.monotonic() - begin:.0f}\n'.encode())


def two_threads():
    reader, writer = os.pipe()
    later(lambda: os.write(writer, b'x'))
    other = threading.Thread(target=poll, args=[reader])
    other.start()
    poll(reader)
    other.join()


def two_processes():
    reader, writer = os.pipe()
    later(lambda: os.write(writer, b'x'))
    child(lambda: poll(reader))
    time.sleep(0.1)
    poll(reader)


def same_number():
    reader, writer = os.pipe()
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as udp:
        udp.bind(('127.0.0.1', 0))
        select.select([udp], [], [], 0)
        polled = select.poll()
        polled.register(udp, select.POLLIN)
        polled.poll(1)
        os.dup2(reader, udp.fileno())
        later(lambda: os.write(writer, b'x'))
        poll(udp.fileno())
        assert os.read(udp.fileno(), 1) == b'x'


def signal_descriptor():
    signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGUSR1])
    mask = ctypes.c_uint64(1 << signal.SIGUSR1 - 1)
    fd = ctypes.CDLL(None).signalfd(-1, (ctypes.c_uint64 * 16)(mask), 0)
    receiver = os.getpid()
    reader, writer = os.pipe()
    other, _ = os.pipe()
    # The sender lets a third process look before this one does.
    later(lambda: (os.kill(receiver, signal.SIGUSR1), os.write(writer, b'x'), poll(other)))
    child(lambda: poll(reader))
    epoll(fd)


if sys.argv[1] == 'crowd':
    crowd(int(sys.argv[2]))
else:
    for corner in (two_threads, two_processes, same_number, signal_descriptor):
        tell(corner.__name__, corner)
