#!/usr/bin/env bash
# Tests that programs do the same with and without cmapsim: each one runs in both ways, and
# must print the same. If this machine lacks a compiler or library, the test names the program and
# leaves it out.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh

programs=fixtures/programs
others=$programs/others
skipped=()

# Virtual time stands still for an idle pipe of the machine, but only once. That takes ten real
# seconds without work, so the run goes on beside the others.
mkfifo "$work/idle"
"$cmapsim" run --real-limit=150s -- \
  sh -c "for i in \$(seq 20); do timeout 1 cat '$work/idle'; done" </dev/null 2>"$work/idle.err" &
waits_for_idle=$!

# same NAME PROGRAM ARGUMENT...
same() {
  local name=$1
  shift
  local native_status
  "$@" >"$work/native" 2>/dev/null </dev/null
  native_status=$?
  ((native_status == 0)) || fail "$name, without cmapsim" "exit status $native_status" "$(<"$work/native")"
  run 0 -- "$@"
  same_files "$name differs from a run without cmapsim" "$work/native" "$work/out"
}

# compiled NAME COMPILER ARGUMENT...: false if there is no such compiler, or a header or library is
# missing
compiled() {
  local name=$1
  shift
  if ! command -v "$1" >/dev/null; then
    skipped+=("$name (no $1)")
  elif ! "$@" -o "$work/$name" 2>"$work/compiler"; then
    skipped+=("$name ($(grep -m 1 -oE '[^ ]+\.h: No such file.*|cannot find -l.*|error.*' "$work/compiler" || echo "$1 fails"))")
  else
    return 0
  fi
  return 1
}

test_case 'threads, sockets, files, signals and times, in every way that the fixtures know'
for program in thread_kinds sockets file_times signal_names times working; do
  same $program $programs/$program
  twice 0 -- $programs/$program
done

test_case 'other languages and their libraries'
compiled jthread g++ -std=c++20 $others/jthread.cc -pthread && same 'C++20: std::jthread' "$work/jthread"
compiled rust rustc $others/threads.rs && same 'Rust: std::thread' "$work/rust"
compiled qb cc $others/qb_loop.c -lqb && same "libqb's loop" "$work/qb"
compiled qb_server cc $others/qb_server.c -lqb -pthread && same "libqb's server" "$work/qb_server"
# tools/setup installs these two, so an error of the compiler fails the test.
for loop in uv event; do
  ends 0 cc "$others/${loop}_loop.c" "-l$loop" -o "$work/$loop"
  same "lib$loop" "$work/$loop"
done
read -ra glib < <(pkg-config --cflags --libs glib-2.0 2>/dev/null)
compiled glib cc $others/glib_loop.c "${glib[@]}" && same GLib "$work/glib"
if [[ -x $work/qb ]]; then
  write_plan 'faults: [{fault: host.epoll_create1.errno, errno: EMFILE}]'
  run 2 --plan="$work/plan.yaml" -- "$work/qb"
  says 'a library has a known defect: qb_loop_create'
  # The stack of a child's crash needs a watcher.
  write_plan 'faults: [{fault: host.epoll_create1.errno, errno: EMFILE, process: qb}]'
  call 2 replay "$work/plan.yaml" -- sh -c "'$work/qb' || exit 1"
  says 'a library has a known defect: qb_loop_create'
fi
write_plan 'faults: [{fault: host.send.errno, errno: EAGAIN, from: 2}]'
run 2 --plan="$work/plan.yaml" --call-limit=2000 -- corosync-cmapctl -g totem.version
says 'a library has a known defect: while its socket is full'
# That defect does not explain a sanitizer's earlier report.
echo '#include <corosync/cmap.h>
int main(int argc, char** argv) {
  cmap_handle_t handle = 0;
  volatile int sum = INT32_MAX;
  sum += argc;
  return cmap_initialize(&handle) != CS_OK || cmap_inc(handle, "app.count") != CS_OK;
}' >"$work/overflows.c"
if compiled overflows cc -fsanitize=undefined "$work/overflows.c" -lcmap; then
  run 1 --plan="$work/plan.yaml" --call-limit=2000 -- "$work/overflows"
  says 'signed integer overflow'
fi
if [[ -x /usr/bin/python3 ]]; then
  for script in threads subprocesses asyncio_loop processes; do same "Python: $script" /usr/bin/python3 $others/$script.py; done
else
  skipped+=('Python (no /usr/bin/python3)')
fi

test_case 'a child that takes too long, and one that does not'
run 0 -- timeout 5 sleep 0.1
says "cmapsim: exit 0 after 100ms of virtual time"
run 1 -- timeout 0.3 sleep 100
says 'cmapsim: exit 124 after 300ms of virtual time'
# If the child itself waits without end, virtual time passes at once.
mkfifo "$work/fifo"
run 1 --real-limit=30s -- timeout 7d sh -c "exec 3<>'$work/fifo'; read x <&3"
says 'cmapsim: exit 124 after 7d of virtual time'

test_case 'input can come from a pipe or a terminal'
last='a pipe on standard input'
(sleep 0.2 && printf q) | "$cmapsim" run -- corosync-cmapctl -t test.a >"$work/out" 2>"$work/err" ||
  fail "$last" "exit status $?" "$(<"$work/err")"
err=$(<"$work/err")
says 'cmapsim: exit 0 after 0 of virtual time'
(sleep 0.2 && echo hello) | "$cmapsim" run -- cat >"$work/out" 2>/dev/null || fail cat "exit status $?"
[[ $(<"$work/out") == hello ]] || fail cat "$(<"$work/out")"
if command -v script >/dev/null; then
  (sleep 0.5 && echo q && sleep 0.1) |
    script -qec "$cmapsim run -- corosync-cmapctl -t test.a" /dev/null >"$work/out" 2>&1 ||
    fail 'a terminal on standard input' "exit status $?" "$(<"$work/out")"
else
  skipped+=('a terminal (no script)')
fi

test_case 'other pipes and sockets may lead outside too'

# Runs a script, and answers its questions from outside. Each answer comes only when the script is
# about to wait for it, and a little later.
ends 0 python3 -c 'import os, socket, subprocess, sys, time
script = """import os, select, socket, sys, threading
data, space, stream, ask = map(int, sys.argv[1:5])
def wait(what, call):
    os.write(ask, what.encode().ljust(8))
    print(what, call())
def epoll():
    with select.epoll() as watched:
        watched.register(data, select.EPOLLIN)
        return len(watched.poll()), os.read(data, 9)
wait("read", lambda: os.read(data, 9))
wait("read", lambda: (len(select.select([data], [], [])[0]), os.read(data, 9)))
wait("read", epoll)
wait("write", lambda: os.write(space, bytes(200000)))
idle = threading.Thread(target=select.select, args=([data], [], []), daemon=True)
idle.start()
wait("recv", lambda: socket.socket(fileno=stream).recv(9))
wait("to", lambda: open(sys.argv[5]).read())
wait("from", lambda: open(sys.argv[5] + "2", "w").write("x"))"""
fifo = sys.argv[2]
os.mkfifo(fifo), os.mkfifo(fifo + "2")
data, space, asked, (ours, theirs) = os.pipe(), os.pipe(), os.pipe(), socket.socketpair()
given = [data[0], space[1], theirs.fileno(), asked[1]]
run = subprocess.Popen([sys.argv[1], "run", "--real-limit=60s", "--", "python3", "-c", script,
                        *map(str, given), fifo], pass_fds=given)
os.close(space[1]), os.close(asked[1])
answers = {"read": lambda: os.write(data[1], b"a"), "recv": lambda: ours.send(b"b"),
           "write": lambda: os.fdopen(space[0], "rb", closefd=False).read(200000),
           "to": lambda: open(fifo, "w").write("c"), "from": lambda: open(fifo + "2").read()}
while what := os.read(asked[0], 8):
    time.sleep(0.03)
    answers[what.decode().strip()]()
sys.exit(run.wait())' "$cmapsim" "$work/outside"
prints_just "read b'a'
read (1, b'a')
read (1, b'a')
write 200000
recv b'b'
to c
from 1"
# Virtual time stands still for such a read.
run 0 -- timeout 1 cat <(sleep 0.3 && echo hello)
prints_just hello
# Nobody outside knows the pipes that the program has made.
run 1 -- sh -c "mkfifo '$work/own'; cat '$work/own'"
says 'cmapsim: deadlock openat'
run 1 -- python3 -c 'import os, select
watched = select.epoll()
watched.register(3), watched.unregister(3), watched.register(os.pipe()[0])
watched.poll()' 3< <(:)
says 'cmapsim: deadlock epoll_wait'

test_case 'sanitizers'
for compiler in gcc clang; do
  compiled "sanitized-$compiler" $compiler -g -fsanitize=address,undefined $others/heap_overflow.c -lcmap || continue
  run 1 -- "$work/sanitized-$compiler"
  says 'AddressSanitizer: heap-buffer-overflow'
  [[ $compiler == clang ]] || says 'heap_overflow.c:13'
  write_plan 'steps: []'
  ASAN_OPTIONS=exitcode=0 call 1 replay "$work/plan.yaml" -- "$work/sanitized-$compiler"
  says 'a sanitizer reports AddressSanitizer: heap-buffer-overflow'
  call 2 sweep --output="$work/findings" -- "$work/sanitized-$compiler"
  says 'fails even without faults: a sanitizer reports AddressSanitizer: heap-buffer-overflow'
  says 'is located'
  compiled "leaking-$compiler" $compiler -g -fsanitize=address -pthread $others/leaks.c || continue
  twice 0 -- "$work/leaking-$compiler"
  run 1 -- "$work/leaking-$compiler" leak
  says 'AddressSanitizer: 77 byte(s) leaked in 1 allocation(s)'
  compiled "raced-$compiler" $compiler -fsanitize=thread $others/heap_overflow.c -lcmap || continue
  run 0 -- "$work/raced-$compiler"
  says "built with ThreadSanitizer or MemorySanitizer"
done
compiled static gcc -static $others/sleeps.c && run 0 -- "$work/static"
prints_just 'an hour later'
says 'is statically linked'

# Python leaves no cache, which the next run would read.
echo 'print("imported")' >"$work/module.py"
run 0 --env=PYTHONPATH="$work" -- /usr/bin/python3 -c 'import module'
prints_just 'imported'
[[ ! -e $work/__pycache__ ]] || fail "$last" 'leaves a cache'

last='twenty waits for an idle pipe'
wait "$waits_for_idle"
err=$(<"$work/idle.err")
says 'cmapsim: exit 124 after 20s'

for each in "${skipped[@]}"; do echo "skipped: $each"; done
finish
