#!/usr/bin/env bash
# Tests what a program under `cmapsim run` shares with the processes that it starts: the CMAP
# service, sockets, memory and signals.
# shellcheck disable=SC2016 # what the inner shells expand
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh

programs=fixtures/programs

test_case 'one service'

shared='set: 0
get: 1 value 1
heard of test.a: event 4, value 1
delete: 0
heard of test.a: event 1, value -1
heard of test.late: event 4, value 2
heard of test.late: event 2, value 3
own.b (u8) = 4
child gets: 0
child: ready
child: heard of own.b: event 2, value 5
child: 0
bind: 0 listen: 0
poll: 1
asked: 8 question
child: 0'
twice 0 -- $programs/sharing @sharing
prints_just "$shared"
grep -q " request=set key=test.a value=uint8:1" "$work/first" || fail 'sharing' 'the trace lacks what a child set'

# Steps of others happen only once, and children see them.
write_plan 'steps: [{op: set, by: peer, key: test.peer, value: "uint8:3"}, {op: inc, by: peer, key: test.peer}]'
run 0 --plan="$work/plan.yaml" -- sh -c 'corosync-cmapctl -g test.peer'
prints_just 'test.peer (u8) = 4'
run 0 --plan="$work/plan.yaml" --dump-keys -- sh -c 'corosync-cmapctl -s test.child u8 5'
prints 'test.child'
# If the service is dead, it is dead for children too.
write_plan 'steps: [{op: service, action: kill}]'
run 1 --plan="$work/plan.yaml" -- sh -c 'corosync-cmapctl -g totem.version'
write_plan 'steps: [{op: service, action: kill}, {op: service, action: start}]'
run 0 --plan="$work/plan.yaml" -- sh -c 'corosync-cmapctl -g totem.version'
prints_just 'totem.version (u32) = 2'

# The plan's faults hit the requests of children too.
write_plan 'added_keys: [{key: test.a, value: "uint8:1"}]
faults: [{fault: service.reply.error, error: CS_ERR_TRY_AGAIN, nth: 2}]'
injected=" \\* 0 service.reply.error nth=2\$"
for script in 'v=$(corosync-cmapctl -g test.a) || echo none' 'corosync-cmapctl -g test.a || echo none' \
  'exec corosync-cmapctl -g test.a'; do
  status=0
  [[ $script == exec* ]] && status=1
  run $status --plan="$work/plan.yaml" --trace="$work/trace" -- sh -c "$script"
  [[ $err != *'never injected'* ]] || fail "$last" "$err"
  grep -q "$injected" "$work/trace" || fail "$last" 'the trace lacks the injection' "$(tail -5 "$work/trace")"
done

test_case 'everything else that processes share'

$programs/family >"$work/native"
run 0 -- $programs/family
cmp -s "$work/native" "$work/out" || fail "$last" "$(diff "$work/native" "$work/out")" "$err"

test_case 'bad endings'

run 1 -- sh -c 'kill -STOP $$; echo on'
says 'cmapsim: deadlock SIGSTOP after 0 of virtual time'
says 'was stopped, and no process is left to send it SIGCONT'
run 0 -- sh -c '(sleep 0.1; kill -CONT $$) & kill -STOP $$; echo on'
prints_just on
write_plan 'steps: [{op: signal, signal: SIGSTOP, after: 10ms}, {op: signal, signal: SIGCONT, after: 1h}]'
run 0 --plan="$work/plan.yaml" -- $programs/ends sleep
says 'cmapsim: exit 0 after 1h'
# A fault stops the program while it waits.
write_plan 'faults: [{fault: host.signal, signal: SIGSTOP, call: nanosleep}]
steps: [{op: signal, signal: SIGCONT, after: 1h}]'
run 0 --real-limit=60s --plan="$work/plan.yaml" -- sleep 1
says 'cmapsim: exit 0 after 1h'
# A child kills its parent, its parent's parent, and all processes.
run 1 -- sh -c 'sh -c "kill -9 \$PPID"; echo on'
says 'cmapsim: crash SIGKILL'
says 'the program was killed'
run 0 -- sh -c 'sh -c "kill -9 \$(cut -d\" \" -f4 /proc/\$PPID/stat)"; echo on'
prints_just on
run 1 -- sh -c 'sh -c "kill -9 -1"; echo on'
says 'cmapsim: crash SIGKILL'

# These files are not programs.
: >"$work/empty"
chmod +x "$work/empty"
run 2 -- "$work/empty"
says 'not an executable; expected an ELF file, or a script that starts with #!'

test_case 'faults that a trace shows have their effect'

write_plan 'faults: [{fault: host.signal, signal: SIGTERM, call: malloc}]'
run 1 --plan="$work/plan.yaml" -- sleep 1
says 'cmapsim: crash SIGTERM after 0 '
write_plan 'faults: [{fault: host.select.ready, revents: [IN]}, {fault: host.write.short, size: 3, nth: 0},
  {fault: host.readv.short, size: 4}]'
run 0 --plan="$work/plan.yaml" --trace="$work/trace" -- python3 -IS -c 'import os, select
out, into = os.pipe()
print(select.select([out], [], [], 1)[0] == [out], os.write(into, b"abc"), os.write(into, b"defg"),
      os.readv(out, [bytearray(2), bytearray(9)]))'
prints_just 'True 3 3 4'
[[ $(grep -o 'host.write.short.*' "$work/trace") == 'host.write.short nth=2' ]] ||
  fail "$last" 'expected only the second write to be short' "$(grep ' \* ' "$work/trace")"

# injected FAULT OCCURRENCES: the trace has the fault at just these
injected() {
  [[ $(grep -o "$1 nth=[0-9]*" "$work/trace" | cut -d = -f 2 | xargs) == "$2" ]] ||
    fail "$last" "expected $1 at $2" "$(grep ' \* ' "$work/trace")"
}
# A read is short only if it finds more: in a pipe, in a message that it waits for, and with a peek.
write_plan 'faults: [{fault: host.readv.short, size: 3, nth: 0}, {fault: host.recv.short, size: 3, nth: 0}]'
run 0 --plan="$work/plan.yaml" --trace="$work/trace" -- python3 -IS -c 'import os, socket, threading
out, into = os.pipe()
ours, theirs = socket.socketpair(type=socket.SOCK_DGRAM)
near, far = socket.socketpair()
for sent in b"abc", b"abcd":
    os.write(into, sent), far.send(sent), threading.Timer(1, theirs.send, [sent]).start()
    print(os.readv(out, [bytearray(9)]), ours.recv(9), near.recv(9, socket.MSG_PEEK), near.recv(9))'
prints_just "3 b'abc' b'abc' b'abc'
3 b'abc' b'abc' b'abc'"
injected host.readv.short 2
injected host.recv.short '4 5 6'
# A signal counts unless it is discarded: by default, ignored, blocked, and with a handler.
write_plan 'faults: [{fault: host.signal, signal: SIGWINCH, call: socketpair, nth: 0}]'
run 0 --plan="$work/plan.yaml" --trace="$work/trace" -- python3 -IS -c 'from signal import *
from socket import socketpair
socketpair(), signal(SIGWINCH, SIG_IGN), socketpair()
pthread_sigmask(SIG_BLOCK, [SIGWINCH]), socketpair(), sigwait([SIGWINCH])
pthread_sigmask(SIG_UNBLOCK, [SIGWINCH]), signal(SIGWINCH, lambda *_: print("handled")), socketpair()'
prints_just handled
injected host.signal '3 4'

test_case 'standard input'

write_plan 'steps:
  - {op: input, value: "string:\"a line\\x0a\""}
  - {op: input, value: "string:\"5 \"", after: 1m}
  - {op: input, value: "string:\"word\\x0alast\\x0a\"", after: 2m}'
run 0 --plan="$work/plan.yaml" -- sh -c 'while read -r line; do echo "$(date +%M) $line"; done'
prints_just $'00 a line\n02 5 word\n02 last'
says 'cmapsim: exit 0 after 2m'
# The service outlives an input that nobody can read.
run 0 --plan="$work/plan.yaml" -- sh -c 'exec <&-; sleep 300; corosync-cmapctl -g totem.version'
prints_just 'totem.version (u32) = 2'

test_case "a world does not inherit the signals that the command's caller ignores or blocks"
write_plan 'steps: [{op: signal, signal: SIGHUP, after: 1s}]'
for state in --ignore-signal=HUP,CHLD --block-signal; do
  expect 1 'cmapsim: crash SIGHUP' env $state "$cmapsim" run --plan="$work/plan.yaml" -- sleep 2
done
expect 0 'no finding' env --ignore-signal=CHLD "$cmapsim" sweep --output="$work/findings" --jobs=1 \
  --faults=service.process.kill -- sh -ec 'corosync-cmapctl -g totem.version; sleep 1 & wait $!'
# A worker on the virtual host needs SIGSEGV to find the pages that a library writes.
ends 0 env --block-signal "$cmapsim" replay --expect=finished fixtures/plans/scenarios/whole.yaml
# The terminal's SIGHUP must still miss a run under nohup, here while it waits for its input.
mkfifo "$work/input" "$work/output"
setsid env --ignore-signal=HUP "$cmapsim" run -- sh -c 'echo ready; read -r _' <"$work/input" >"$work/output" 2>"$work/err" &
{ read -r _ <"$work/output" && kill -HUP -- -$! && echo; } >"$work/input"
wait $! || fail 'SIGHUP has ended a run under nohup' "$(<"$work/err")"

finish
