#!/usr/bin/env bash
# Tests `cmapsim run` in a world: a program and its children on one virtual clock, each time in the
# same way.
# shellcheck disable=SC2016 # what the inner shells expand
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh

# The last program printed the inode of its /dev/shm. Other tests have worlds at the same time.
leaves_nothing() {
  [[ $out == [0-9]* && -z $(find /dev/shm -inum "$out" 2>/dev/null) ]] || fail "$last" 'leaves files'
}

test_case 'one clock, one service'

run 0 -- sh -c 'sleep 3600; corosync-cmapctl -g totem.version; date +%H:%M'
prints_just 'totem.version (u32) = 2
09:00'
says 'exit 0 after 1h of virtual time'

write_plan 'steps: [{op: set, by: peer, key: test.peer, value: "uint8:3", after: 1h}]
faults: [{fault: service.reply.delay, nth: 1, delay: 2s}, {fault: service.reply.delay, nth: 1000, delay: 2s}]'
run 2 --plan="$work/plan.yaml" -- sh -c \
  'corosync-cmapctl -s test.a u8 1; date +%S; sleep 3600; corosync-cmapctl -g test.a; corosync-cmapctl -g test.peer'
prints_just '02
test.a (u8) = 1
test.peer (u8) = 3'
says 'fault 1, service.reply.delay, was never injected'

test_case 'the service dies and comes back'

client=fixtures/programs/reconnecting
for plan in 'faults: [{fault: service.process.restart, nth: 3, delay: 100s}, {fault: service.connection.close, nth: 9}]' \
  'steps: [{op: service, action: stop, after: 30s}, {op: service, action: kill, after: 40s}, {op: service, action: start, after: 50s}]'; do
  write_plan "$plan"
  run 0 --until=1h --plan="$work/plan.yaml" -- "$client"
  [[ $out == *connected*connected* ]] || fail "$last" 'never connects again' "$out"
done

# A fault counts the calls of the first process, also after it has replaced its program.
printf 'cmapsim: 1\nfaults: [{fault: host.connect.errno, errno: ECONNREFUSED}]\n' >"$work/refused.yaml"
run 1 --plan="$work/refused.yaml" -- env corosync-cmapctl -g totem.version
says 'Failed to initialize the cmap API'
run 2 --strict --plan="$work/refused.yaml" -- sh -c 'corosync-cmapctl -g totem.version; true'
prints_just 'totem.version (u32) = 2'
says 'fault 0, host.connect.errno, was never injected'

# With `process` it counts those of all processes that run a program.
printf 'cmapsim: 1\nfaults: [{fault: host.connect.errno, errno: ECONNREFUSED, nth: 2, process: corosync-cmapctl}]\n' \
  >"$work/second.yaml"
run 0 --strict --plan="$work/second.yaml" --trace="$work/trace" -- sh -c \
  'for i in 1 2 3; do corosync-cmapctl -g totem.version >/dev/null; echo $?; done'
prints_just $'0\n1\n0'
for line in ' | in corosync-cmapctl connect [0-9]* result=-111$' ' > [0-9]* initialize_map map=0 task=[0-9]*$' \
  ' | program corosync-cmapctl later client socket=3 '; do
  grep -q "$line" "$work/trace" || fail "$last" "the trace lacks $line"
done

test_case 'Linux answers as it does without a world'

for program in sim/world/kernel/tests/{{calls,network}_test_program,sockets_test_program.py}; do
  "$program" >"$work/linux" || fail "$program" 'fails without a world'
  run 0 -- "$program"
  [[ $out == "$(<"$work/linux")" ]] ||
    fail "$last" 'differs from Linux:' "$(diff "$work/linux" "$work/out")"
done
run 0 -- sim/world/kernel/tests/calls_test_program shortcut

# A quick timer whose signal nobody takes costs nothing, and counts its overruns.
timers='import ctypes, signal, time
libc, timer = ctypes.CDLL(None), ctypes.c_void_p()
def start(clock):
    libc.timer_create(clock, None, ctypes.byref(timer))
    libc.timer_settime(timer, 0, (ctypes.c_long * 4)(0, 1000000, 0, 1000000), None)
'
run 0 --cpu-limit=3s -- python3 -c "$timers"'signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGALRM])
start(time.CLOCK_MONOTONIC)
time.sleep(3600.5)
signal.sigwait([signal.SIGALRM])
print(libc.timer_getoverrun(timer) // 1000, signal.sigtimedwait([signal.SIGALRM], 1).si_signo)'
prints_just '3600 14'
run 2 -- python3 -c "$timers"'start(time.CLOCK_THREAD_CPUTIME_ID)'
says 'timer_settime with CLOCK_THREAD_CPUTIME_ID'
run 2 -- python3 -c 'import signal; signal.setitimer(signal.ITIMER_PROF, 1)'
says 'setitimer with ITIMER_PROF'

# cmap_dispatch takes 1 MiB of its thread's stack.
run 1 -- python3 -c 'import ctypes, threading
cmap, handle = ctypes.CDLL("libcmap.so.4"), ctypes.c_uint64()
cmap.cmap_initialize(ctypes.byref(handle))
threading.stack_size(65536)
threading.Thread(target=cmap.cmap_dispatch, args=(handle, 4)).start()'
says 'crash SIGSEGV'

test_case 'a network of its own'

run 0 -- python3 -c 'import http.server, socket, threading, urllib.request
class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(self.path.encode())
    def log_message(self, *_): pass
server = http.server.HTTPServer((socket.gethostname(), 0), Handler)
threading.Thread(target=server.serve_forever, daemon=True).start()
print(urllib.request.urlopen("http://%s:%d/path" % server.server_address).read())
try: socket.create_connection(("192.0.2.1", 80))
except OSError as error: print(error)
print([name for _, name in socket.if_nameindex()])'
prints_just "b'/path'
[Errno 101] Network is unreachable
['lo', 'eth0']"

run 0 -- sh -c 'sleep 1000 & pgrep sleep; ps -p $! -o pid,ppid,args | tail -n 1; pkill sleep; wait $!; echo $?'
prints_just '104
    104     102 sleep 1000
143'

test_case 'endings'

run 0 -- sh -c 'stat -c %i /dev/shm; echo >/dev/shm/x; echo >/run/x; sleep 1000 &'
leaves_nothing
run 139 --pass-status -- sh -c 'kill -SEGV $$'
says 'crash SIGSEGV'
run 1 -- python3 -c 'import threading; lock = threading.Lock(); lock.acquire(); lock.acquire()'
says 'deadlock sem_wait'
run 1 --call-limit=10000 -- python3 -c 'import os
while True: os.getppid()'
says 'livelock calls'
run 1 -- python3 -c 'import os, time
print(os.stat("/dev/shm").st_ino, flush=True)
while os.fork(): pass
time.sleep(1000)'
says 'limit processes'
leaves_nothing
run 2 -- python3 -c 'import ctypes; ctypes.CDLL(None).syscall(134)'
says 'python3 made the system call uselib, which is not supported'

# A child that borrows its parent's memory waits for another process, or does not begin.
run 0 -- python3 -c 'import os, subprocess, sys, time
pipe = sys.argv[1]
os.mkfifo(pipe)
writer = subprocess.Popen(["sh", "-c", "sleep 2; echo through >" + pipe])
reader = os.posix_spawn("/bin/cat", ["cat"], {}, file_actions=[(os.POSIX_SPAWN_OPEN, 0, pipe, os.O_RDONLY, 0)])
os.waitpid(reader, 0)
print(int(time.monotonic()), writer.wait(), flush=True)
try: os.posix_spawn("/nonexistent", ["x"], {})
except FileNotFoundError: print("no such program")' "$work/pipe"
prints_just 'through
1002 0
no such program'

# A process that is killed from outside, while it has the turn, does not stop the others.
mark=turn-$$-$RANDOM
turn() {
  local file
  for file in /proc/[0-9]*/cmdline; do
    [[ $(cat "${file%cmdline}comm" 2>/dev/null) == python3 ]] || continue
    grep -qsaF "$mark" "$file" && basename "$(dirname "$file")"
  done
}
"$cmapsim" run -- sh -c 'python3 -c "while True: pass" "$0"; echo $?' "$mark" >"$work/killed" 2>"$work/err" &
until pid=$(turn) && [[ -n $pid ]]; do sleep 0.01; done
kill -KILL "$pid"
wait $!
[[ $(<"$work/killed") == 137 ]] || fail 'killed while it had the turn' "$(<"$work/killed")" "$(<"$work/err")"

test_case 'an earlier log names the first call that differs'

echo 1 >"$work/read"
run 0 --world-log="$work/first.log" -- cat "$work/read"
run 0 --same-as="$work/first.log" -- cat "$work/read"
echo 22 >"$work/read"
run 2 --same-as="$work/first.log" -- cat "$work/read"
says ' is the first that differs'
says " = 3"
run 2 --same-as="$work/read" -- true
says 'expected a file written by --world-log'
run 2 --world-log="$work/both" --trace="$work/both" -- true
says 'name the same file'

test_case 'the same calls in each run, also beside busy processes'

programs=(
  'sleep 2; date; echo $$ $PPID; ls / | head -n 3; (sleep 1; kill -TERM $$) & trap "echo caught" TERM; wait'
  'cat /proc/mounts /proc/self/mountinfo | wc -c'
  'yes | head -c 100000 | wc -c; timeout 5 sleep 10; echo $?; corosync-cmapctl | sort | tail -n 2'
  'exec python3 -c "import subprocess, time, random
print(subprocess.run([\"sh\", \"-c\", \"sleep 1; echo \$\$\"], capture_output=True), time.time(), random.random())"'
  'exec python3 -c "import threading, time
def work(i): time.sleep(0.1 * (3 - i)); print(i, time.monotonic())
threads = [threading.Thread(target=work, args=(i,)) for i in range(3)]
for thread in threads: thread.start()
for thread in threads: thread.join()"'
  'exec sim/world/kernel/tests/network_test_program'
)
for program in "${programs[@]}"; do
  for place in idle busy without_dispatch; do
    busy=
    [[ $place != busy ]] || { while :; do :; done & busy=$!; }
    starter=()
    # As on Linux before 5.11, where only seccomp can catch system calls.
    [[ $place != without_dispatch ]] || starter=(sim/world/kernel/tests/without_dispatch)
    "${starter[@]}" "$cmapsim" run --world-log="$work/$place" -- sh -c "$program" \
      >"$work/$place.out" 2>"$work/err" </dev/null || fail "$place: $program" "$(<"$work/err")"
    [[ -z $busy ]] || kill "$busy"
    [[ -s $work/$place ]] || fail "$place: $program" 'its log is empty'
    cmp -s "$work/idle" "$work/$place" ||
      fail "$place: $program" 'its calls differ' "$(diff "$work/idle" "$work/$place" | head -n 6)"
    cmp -s "$work/idle.out" "$work/$place.out" || fail "$place: $program" 'its output differs'
    count=$((count + 1))
  done
done

# The C library generates names of files from the stack's address, which long words must not move.
name='import ctypes, os, sys
name = ctypes.create_string_buffer(sys.argv[1].encode())
ctypes.CDLL(None).mkdtemp(name)
os.rmdir(name.value)
print(name.value)'
run 0 -- /usr/bin/python3 -c "$name" "$work/XXXXXX"
first=$out
run 0 -- /usr/bin/python3 -c "$name" "$work/XXXXXX" "$(printf '%0300d' 0)"
prints_just "$first"

# A fault makes an epoll report only the descriptors that are still open.
write_plan 'faults: [{fault: host.epoll_wait.ready, revents: [IN], nth: 1}]
steps: []'
run 0 --plan="$work/plan.yaml" -- /usr/bin/python3 -c 'import os, select
epoll, closed, kept = select.epoll(), os.eventfd(0), os.eventfd(0)
epoll.register(closed, select.EPOLLIN)
epoll.register(kept, select.EPOLLIN)
os.close(closed)
print(epoll.poll(1) == [(kept, select.EPOLLIN)])'
prints_just True

finish
