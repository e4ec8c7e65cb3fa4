#!/usr/bin/env bash
# Tests that what a machine lacks is never blamed on what is tested, and changes no run.
# shellcheck disable=SC2016 # what the inner shells expand
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh

test_case 'the buffers of sockets are those of a stock Linux, and anybody may force larger ones'
run 0 -- python3 -c '
import os, socket
SO_SNDBUFFORCE = 32
writer, reader = socket.socketpair(socket.AF_UNIX, socket.SOCK_SEQPACKET)
for option in socket.SO_SNDBUF, SO_SNDBUFFORCE:
    writer.setsockopt(socket.SOL_SOCKET, option, 8 << 20)
    print(writer.getsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF), flush=True)
if os.fork() == 0:
    print(sum(len(reader.recv(1 << 16)) for _ in range(100)))
else:
    writer.setblocking(False)
    for _ in range(100): writer.send(bytes(60000))
    os.wait()'
prints_just $'425984\n16777216\n6000000'

# libqb's sockets carry a mebibyte all the same.
run 0 -- python3 -c '
import os, socket
writer, reader = socket.socketpair(socket.AF_UNIX, socket.SOCK_DGRAM)
writer.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, 1 << 20)
sent = os.urandom(1 << 20)
os.writev(writer.fileno(), [sent[:16], sent[16:]])
print(reader.recv(16, socket.MSG_PEEK) == sent[:16], reader.recv(2 << 20) == sent)'
prints_just 'True True'

test_case 'limits of the machine'
limited() { # OPTION VALUE STATUS TEXT ARGUMENT...
  expect "$3" "$4" bash -c 'ulimit "$1" "$2" && exec "${@:3}"' - "$1" "$2" "$cmapsim" "${@:5}"
}
opens='import os; [os.open("/", os.O_RDONLY) for _ in range(600)]'
limited -n 64 2 'ulimit -n 1024' run -- true
limited -n 300 2 'python3 could not get a file descriptor' run -- python3 -c "$opens"
limited -f 1000 2 'ulimit -f ' run -- true
check=(check --transport=shm --clause=cmap_dec.decreases --cases=10 --findings="$work/findings")
limited -f 1000 2 'raise it with ulimit -f 1048576' "${check[@]}"
limited -f 1048576 0 'served' "${check[@]}" --service=served
limited -Sf 1000 0 'served' "${check[@]}" --service=served
limited -f 262144 0 'simulated' "${check[@]}" --service=sim
limited -d 150000 2 'raise it with ulimit -d' run -- python3 -c 'bytearray(200 << 20)'
limited -d 150000 2 'raise it with ulimit -d' run -- python3 -c '
import threading
threading.stack_size(200 << 20)
threading.Thread().start()'
limited -v 500000 2 'ulimit -v' run -- true

test_case "limits that the program sets itself, and what no machine has, are the program's affair"
expect 1 'Too many open files' "$cmapsim" run -- sh -c 'ulimit -n 300 && python3 -c "$0"' "$opens"
expect 1 MemoryError "$cmapsim" run -- sh -c 'ulimit -d 150000 && python3 -c "bytearray(200 << 20)"'
expect 1 MemoryError "$cmapsim" run -- python3 -c 'bytearray(1 << 50)'
expect 1 'No space left' "$cmapsim" run -- cp tools/tests/run_testing.sh /dev/full

test_case '/dev/shm'
with_shm() { # SIZE STATUS TEXT ARGUMENT...
  expect "$2" "$3" unshare --map-root-user --mount \
    sh -c 'mount -t tmpfs -o "size=$0" tmpfs /dev/shm && exec "$@"' "$1" "$cmapsim" "${@:4}"
}
if unshare --map-root-user --mount mount -t tmpfs tmpfs /dev/shm 2>/dev/null; then
  with_shm 1m 2 'space in /dev/shm, whose size is 1 MiB' run -- corosync-cmapctl -g totem.version
  with_shm 1m 2 '--shm-size=' sweep --output="$work/findings" -- corosync-cmapctl -g totem.version
  with_shm 4m 2 '--shm-size=' cluster fixtures/clusters/two-nodes.yaml
  # A page of a mapped file that the machine cannot give is SIGBUS.
  with_shm 4m 2 '--shm-size=' run -- python3 -c '
import mmap, os
fd = os.open("/dev/shm/ring", os.O_RDWR | os.O_CREAT)
os.ftruncate(fd, 8 << 20)
mmap.mmap(fd, 0).write(bytes(8 << 20))'
else
  echo 'SKIPPED a small /dev/shm: this machine refuses a mount namespace'
fi

test_case 'processes: the limit does not bind root'
if ((EUID == 0)) && setpriv --ruid=65533 --bounding-set=-all true 2>/dev/null; then
  expect 2 'new process or thread' prlimit --nproc=40 setpriv --ruid=65533 --bounding-set=-all \
    "$cmapsim" run -- sh -c 'for i in $(seq 60); do sleep 1 & done; wait'
else
  echo 'SKIPPED a low limit on processes: it takes root to become a user who has none yet'
fi

finish
