#!/usr/bin/env python3
"""Prints what Linux answers about queues, errors and the ends of connections, on its own sockets.

run_world_test runs it with and without a world: both must print the same.
"""

import ctypes
import errno
import fcntl
import os
import select
import signal
import socket
import struct
import tempfile
import termios
import threading
import time
from socket import AF_INET, AF_INET6, IPPROTO_IP, IPPROTO_IPV6, IPPROTO_TCP, SOCK_DGRAM, SOL_SOCKET

IP_RECVERR, IP_FREEBIND, IP_RECVTTL, IPV6_RECVERR = 11, 15, 12, 25
ALL_EVENTS = select.POLLIN | select.POLLOUT | select.POLLPRI | select.POLLRDHUP


def attempt(function, *arguments):
    try:
        return function(*arguments)
    except OSError as error:
        return errno.errorcode[error.errno]


def settle():
    time.sleep(0.02)


def events(one):
    """What poll, epoll and select say."""
    polled = select.poll()
    polled.register(one, ALL_EVENTS)
    with select.epoll() as epoll:
        epoll.register(one, ALL_EVENTS)
        found = [[mask for _, mask in answer] for answer in (polled.poll(0), epoll.poll(0))]
    return found + [len(ready) for ready in select.select([one], [one], [one], 0)]


def udp(family=AF_INET):
    one = socket.socket(family, SOCK_DGRAM)
    one.bind(("127.0.0.1" if family == AF_INET else "::1", 0))
    return one


def pair():
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return socket.create_connection(listener.getsockname()), listener.accept()[0]


def drain(one):
    got = []
    while isinstance(part := attempt(one.recv, 70000, socket.MSG_DONTWAIT), bytes) and part:
        got.append(part)
    return got


def read_error(one):
    data, controls, flags, address = one.recvmsg(9, 99, socket.MSG_ERRQUEUE)
    return data, [(level, kind, part.hex()) for level, kind, part in controls], flags, address[0]


def error_queue():
    for family, option in (AF_INET, (IPPROTO_IP, IP_RECVERR)), (AF_INET6, (41, IPV6_RECVERR)):
        sender = udp(family)
        with udp(family) as closed:
            nobody = closed.getsockname()
        sender.sendto(b"unheard", nobody)
        yield events(sender)
        sender.setsockopt(*option, 1)
        sender.sendto(b"first", nobody)
        settle()
        yield events(sender), attempt(sender.sendto, b"second", nobody), events(sender)
        yield read_error(sender), attempt(read_error, sender), events(sender)
    sender.setsockopt(IPPROTO_IPV6, socket.IPV6_DONTFRAG, 1)
    yield attempt(sender.sendto, bytes(65500), nobody), events(sender), read_error(sender)


def receive_buffer():
    for buffer, size in (4096, 1000), (30000, 3000), (1, 9000), (100000, 40000):
        one = udp()
        one.setsockopt(SOL_SOCKET, socket.SO_RCVBUF, buffer)
        for _ in range(100):
            one.sendto(bytes(size), one.getsockname())
        # Versions of Linux differ in whether the last one may go beyond the limit.
        space = one.getsockopt(SOL_SOCKET, socket.SO_RCVBUF)
        yield space, space / 4 < len(drain(one)) * size <= space + size


def datagrams():
    receiver, sender = udp(), udp()
    address = receiver.getsockname()
    for _ in range(30):
        sender.sendto(b"old", address)
    receiver.close()
    receiver = socket.socket(AF_INET, SOCK_DGRAM)
    receiver.bind(address)
    sender.sendto(b"in ", socket.MSG_MORE, address)
    sender.sendto(b"one", address)
    settle()
    yield drain(receiver)
    sender.setsockopt(IPPROTO_IP, socket.IP_TOS, 32)
    for option in socket.IP_RECVTOS, IP_RECVTTL:
        receiver.setsockopt(IPPROTO_IP, option, 1)
    sender.setsockopt(IPPROTO_IP, socket.IP_TTL, 7)
    sender.sendto(b"", address)
    yield receiver.recvmsg(1, 99)[1]
    free = socket.socket(AF_INET, SOCK_DGRAM)
    free.setsockopt(IPPROTO_IP, IP_FREEBIND, 1)
    yield attempt(free.bind, ("192.0.2.1", 0)), free.getsockname()[0]
    both = socket.socket(AF_INET6, SOCK_DGRAM)
    for host in "::1", "::ffff:127.0.0.1":
        both.connect((host, address[1]))
        yield both.getsockname()[0]
        ctypes.CDLL(None).connect(both.fileno(), bytes(16), 16)
        yield both.getsockname()
    passive = socket.getaddrinfo(None, 1, type=socket.SOCK_STREAM, flags=socket.AI_PASSIVE)
    yield sorted(found[4][0] for found in passive)


def refusals():
    listener = socket.create_server(("127.0.0.1", 0))
    for family in AF_INET, socket.AF_UNIX:
        for kind in SOCK_DGRAM, socket.SOCK_STREAM:
            yield attempt(socket.socket(family, kind).accept)
    yield attempt(listener.recv, 1), attempt(listener.connect, listener.getsockname())
    yield attempt(pair()[0].listen), attempt(socket.socket, AF_INET, socket.SOCK_RDM)
    yield attempt(listener.setsockopt, IPPROTO_TCP, socket.TCP_KEEPCNT, 0)
    yield attempt(udp().setsockopt, IPPROTO_TCP, socket.TCP_NODELAY, 1)
    local = socket.socket(socket.AF_UNIX)
    local.bind(f"\0sockets-test-{os.getpid()}")
    local.listen()
    for one in listener, local:
        one.setsockopt(SOL_SOCKET, socket.SO_RCVTIMEO, struct.pack("qq", 0, 20000))
        yield attempt(one.accept)
    listener = socket.create_server(("127.0.0.1", 0))
    threading.Timer(0.02, listener.shutdown, [socket.SHUT_RDWR]).start()
    yield attempt(listener.accept)


def ends():
    yield events(socket.socket()), pair()[0].getsockopt(IPPROTO_TCP, socket.TCP_MAXSEG) > 1000
    for how in "close", "unread", "linger", "shutdown", "exit", "exec", "dup2":
        one, other = pair()
        one.send(b"last")
        if how == "unread":
            other.send(b"x")
        if how == "linger":
            one.setsockopt(SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
        settle()
        if how == "shutdown":
            one.shutdown(socket.SHUT_WR)
        elif how == "dup2":
            os.dup2(2, one.fileno())
        elif how in ("exit", "exec") and (child := os.fork()) == 0:
            settle()
            os._exit(0) if how == "exit" else os.execvp("sleep", ["sleep", "1d"])
        else:
            one.close()
        waits = select.poll()
        waits.register(other, select.POLLRDHUP)
        waits.poll()
        yield how, events(other), other.getsockopt(IPPROTO_TCP, socket.TCP_INFO)
        yield [attempt(other.recv, 9) for _ in range(3)], attempt(other.send, b"x")
        settle()
        yield events(other), attempt(other.send, b"x")
        if how in ("exit", "exec"):
            os.kill(child, signal.SIGKILL)
            os.wait()


def time_wait():
    for reuses in 0, 1:
        listener = socket.socket()
        listener.setsockopt(SOL_SOCKET, socket.SO_REUSEADDR, reuses)
        listener.bind(("127.0.0.1", 0))
        listener.listen()
        address = listener.getsockname()
        with listener, socket.create_connection(address) as client:
            listener.accept()[0].close()
            client.recv(1)
        settle()
        again = socket.socket()
        again.setsockopt(SOL_SOCKET, socket.SO_REUSEADDR, 1)
        yield attempt(again.bind, address)


def backlog():
    listener = socket.create_server(("127.0.0.1", 0), backlog=1)
    clients = [socket.socket() for _ in range(3)]
    for client in clients:
        client.setblocking(False)
        yield attempt(client.connect, listener.getsockname())
        settle()
    yield [events(client) for client in clients], attempt(client.connect, listener.getsockname())
    clients[0].close()
    yield listener.accept()[1][0]
    with select.epoll() as epoll:
        epoll.register(client, select.EPOLLOUT | select.EPOLLONESHOT)
        yield [mask for _, mask in epoll.poll()], epoll.poll(0)
    listener.close()
    settle()
    yield attempt(clients[1].recv, 1)


def edges():
    one, other = pair()
    one.setblocking(False)
    epoll = select.epoll()
    epoll.register(one, select.EPOLLIN | select.EPOLLOUT | select.EPOLLET)
    yield [mask for _, mask in epoll.poll(0)], epoll.poll(0)
    for _ in range(15):
        other.send(b"x")
        yield [mask for _, mask in epoll.poll()], epoll.poll(0)
    yield struct.unpack("i", fcntl.ioctl(one, termios.FIONREAD, bytes(4))), drain(one)
    yield all(attempt(one.send, bytes(10)) == 10 for _ in range(2000))
    while attempt(one.send, bytes(50000)) != "EAGAIN":
        pass
    threading.Thread(target=lambda: other.recv(1 << 26, socket.MSG_WAITALL), daemon=True).start()
    yield [mask for _, mask in epoll.poll()]


def whole_messages():
    parts = [bytes(range(251)) * 9000, b"", b"end" * 700000]
    size = sum(map(len, parts))
    for one, other in pair(), socket.socketpair():
        sent = []
        writer = threading.Thread(target=lambda: sent.append(one.sendmsg(parts)))
        writer.start()
        yield other.recvmsg(size, 0, socket.MSG_WAITALL)[0] == b"".join(parts)
        writer.join()
        yield sent == [size]
    one, other = pair()
    with tempfile.TemporaryFile(buffering=0) as file:
        file.write(parts[0][:9000])
        file.seek(10)
        yield os.sendfile(one.fileno(), file.fileno(), None, 1 << 20), file.tell()
    yield other.recv(8990, socket.MSG_WAITALL) == parts[0][10:9000]
    one.send(b"ab!", socket.MSG_OOB)
    one.send(b"cd")
    settle()
    yield events(other), other.recv(1, socket.MSG_OOB), drain(other)


for case in (error_queue, receive_buffer, datagrams, refusals, ends, time_wait, backlog, edges,
             whole_messages):
    for line in case():
        print(case.__name__, line, flush=True)
os._exit(0)
