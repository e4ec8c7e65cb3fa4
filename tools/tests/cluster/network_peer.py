"""The two sides of cluster_network_test: `serve`, and clients that say what they saw, and when.

usage: network_peer.py serve | network_peer.py HOST CLIENT...
"""

import errno
import socket
import struct
import sys
import threading
import time
from socket import IPPROTO_IP, IPPROTO_TCP, SOCK_DGRAM, SOL_SOCKET

PORT = 7000
IP_MTU_DISCOVER, IP_PMTUDISC_DO, IP_RECVERR = 10, 2, 11


def echo(connection):
    try:
        while data := connection.recv(1 << 16):
            connection.sendall(data)
    except OSError:
        pass


def echo_datagrams(one):
    while True:
        one.sendto(*one.recvfrom(1 << 16))


def serve():
    datagrams = socket.socket(type=SOCK_DGRAM)
    datagrams.bind(("", PORT))
    threading.Thread(target=echo_datagrams, args=[datagrams]).start()
    listener = socket.create_server(("", PORT))
    while True:
        threading.Thread(target=echo, args=[listener.accept()[0]]).start()


def connected(host, options=()):
    """Returns a second after it has connected."""
    one = socket.socket()
    for option in options:
        one.setsockopt(*option)
    one.connect((host, PORT))
    time.sleep(1)
    return one


def keepalive(host):
    times = (socket.TCP_KEEPIDLE, 2), (socket.TCP_KEEPINTVL, 1), (socket.TCP_KEEPCNT, 3)
    options = [(SOL_SOCKET, socket.SO_KEEPALIVE, 1)] + [(IPPROTO_TCP, *one) for one in times]
    return connected(host, options).recv(1)


def user_timeout(host):
    one = connected(host, [(IPPROTO_TCP, socket.TCP_USER_TIMEOUT, 3000)])
    one.send(b"x")
    return one.recv(1)


def much(host):
    one = connected(host)
    one.sendall(bytes(100000))
    return len(one.recv(100000, socket.MSG_WAITALL))


def silent(host):
    one = connected(host)
    one.settimeout(9)
    return one.recv(1)


def late(host):
    time.sleep(1)
    return connected(host).getpeername()[1]


def impatient(host):
    time.sleep(1)
    return connected(host, [(IPPROTO_TCP, socket.TCP_SYNCNT, 1)])


def datagram_socket(host, port):
    one = socket.socket(type=SOCK_DGRAM)
    one.setsockopt(IPPROTO_IP, IP_RECVERR, 1)
    one.connect((host, port))
    one.settimeout(1)
    return one


def sizes(host):
    one = datagram_socket(host, PORT)
    seen = [one.send(bytes(4000)), len(one.recv(9000))]
    one.setsockopt(IPPROTO_IP, IP_MTU_DISCOVER, IP_PMTUDISC_DO)
    seen += [one.send(bytes(1472)), outcome(one.send, bytes(1473))]
    error = one.recvmsg(0, 99, socket.MSG_ERRQUEUE)[1][0][2]
    return seen + [struct.unpack_from("I", error, 8)[0]]


def closed_port(host):
    one = datagram_socket(host, PORT + 1)
    one.send(b"x")
    return one.recv(1)


def ping(host):
    one = datagram_socket(host, PORT)
    one.send(b"x")
    return one.recv(1)


def order(host):
    one = datagram_socket(host, PORT)
    for number in range(50):
        one.send(bytes([number]))
    got = [one.recv(1) for _ in range(50)]
    return "kept" if got == sorted(got) else "changed"


def outcome(function, argument):
    try:
        return function(argument)
    except OSError as error:
        return errno.errorcode.get(error.errno, "nothing")


def report(client):
    begin = time.monotonic()
    seen = outcome(globals()[client], sys.argv[1])
    sys.stdout.write(f"{client}: {seen} after {time.monotonic() - begin:.1f}\n")
    sys.stdout.flush()


if sys.argv[1] == "serve":
    serve()
clients = [threading.Thread(target=report, args=[name]) for name in sys.argv[2:]]
for client in clients:
    client.start()
for client in clients:
    client.join()
