#!/usr/bin/env bash
# Tests `cmapsim serve` as programs and scripts use it: real clients, a plan in real time, the
# control socket, and files in /dev/shm.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
export cmapsim
export PATH=$PATH:/usr/sbin

test_case 'clients, over both transports'
for transport in shm socket; do
  call 0 serve --transport=$transport -- sh -c \
    'corosync-cmapctl -s test.a u8 1; corosync-cmapctl -g test.a; fixtures/isolation/static_setter test.b; corosync-cmapctl -g test.b'
  prints_just $'test.a (u8) = 1\ntest.b (u8) = 1'
  # A dead client or a dead service leaves no files for long.
  # shellcheck disable=SC2016 # the inner shell expands it
  call 0 serve --transport=$transport -- bash -c '
    files() { ls /dev/shm | grep ^qb-; }
    coproc corosync-cmapctl -t test.a
    until [[ -n $(files) ]]; do sleep 0.01; done
    kill -KILL "$COPROC_PID"
    until [[ -z $(files) ]]; do sleep 0.01; done'
done

test_case 'the other services'
call 0 serve -- corosync-quorumtool -s
prints 'Quorate:          Yes'

test_case "the command's status"
call 7 serve -- sh -c 'exit 7'
call 143 serve -- sh -c 'kill -TERM $$'
says "sh was killed by SIGTERM"
call 2 serve -- /no/such/program
says "/no/such/program"

test_case "a crash of cmapsim's service is not the program's failure"
# The program has its own network and processes. It waits until the control socket is gone.
crashes='import os, signal, socket, struct, sys, time
client = socket.socket(socket.AF_UNIX)
client.connect(b"\0cmap".ljust(108, b"\0"))
service = struct.unpack("3i", client.getsockopt(socket.SOL_SOCKET, socket.SO_PEERCRED, 12))[0]
assert service > 1
os.kill(service, signal.SIGSEGV)
while os.path.exists(os.environ["CMAPSIM_CONTROL"]): time.sleep(0.01)
sys.exit(1)'
call 2 serve -- python3 -IS -c "$crashes"
says 'internal error: the simulated service crashed'

test_case 'a plan'
call 0 serve --plan=fixtures/plans/serve/others-and-faults.yaml -- sh -c \
  'corosync-cmapctl -g test.first; corosync-cmapctl -g test.first; corosync-cmapctl -g test.peer'
prints $'test.first (u8) = 1\n'
prints "test.peer (str) = was here"
says "step 1, set test.locked: CS_ERR_ACCESS"
says "note: step 1, set by a peer, failed: CS_ERR_ACCESS"
says "note: step 2, service, was never reached"
[[ $err != *'step 0'* && $err != *'fault 0'* ]] || fail "$last" 'a note on what has happened' "$err"
says "fault 1, service.connection.close, was never injected"
call 2 serve --plan=fixtures/plans/run/poll-interrupted.yaml -- true
says 'is a host fault'

test_case 'the control socket'
# shellcheck disable=SC2016 # the inner shell expands it
call 0 serve -- sh -c '
  "$cmapsim" serve --tell="{op: set, key: test.a, value: uint8:1}" --tell="{op: get, key: test.a}"
  corosync-cmapctl -g test.a
  "$cmapsim" serve --tell="{fault: service.reply.error, nth: 1, error: CS_ERR_BUSY}"
  corosync-cmapctl -g test.a 2>&1
  "$cmapsim" serve --tell="{op: service, action: kill}"
  corosync-cmapctl -g test.a 2>&1
  "$cmapsim" serve --tell="{op: service, action: start}" --tell="{op: get, key: test.a}"
  "$cmapsim" serve --tell="{op: service, action: stop}"
  "$cmapsim" serve --tell="{op: service, action: continue}" --tell=nonsense --tell="{op: poll}"
  "$cmapsim" serve --tell=dump | grep -c "key: totem"'
prints_just "CS_OK
CS_OK uint8:1
test.a (u8) = 1
CS_OK
Failed to initialize the cmap API. Error CS_ERR_BUSY
CS_OK
Failed to initialize the cmap API. Error CS_ERR_LIBRARY
CS_OK
CS_ERR_NOT_EXIST
CS_OK
CS_OK
$(sed -n '/^error: /p' <<<"$out")
$(tail -n 1 <<<"$out")"
(($(grep -c '^error: ' <<<"$out") == 2)) || fail "$last" "expected two errors" "$out"
(($(tail -n 1 <<<"$out") > 3)) || fail "$last" "expected the first keys" "$out"

# `after` counts from the line. What has not happened gets a note at the end.
write_plan 'horizon: 1h'
# shellcheck disable=SC2016 # the inner shell expands it
call 0 serve --plan="$work/plan.yaml" -- sh -c '
  "$cmapsim" serve --tell="{op: set, by: peer, key: test.late, value: uint8:1, after: 1h}
    # a comment

    {op: set, by: peer, key: test.soon, value: uint8:1, after: 10ms}"
  until corosync-cmapctl -g test.soon 2>&1 | grep "= 1"; do sleep 0.01; done
  "$cmapsim" serve --tell="{op: get, key: test.late}" --tell="{op: service, action: start}" \
    --tell="{fault: service.reply.delay, nth: 9, delay: 1s}"
  echo "status $?"'
prints_just $'CS_OK\nCS_OK\ntest.soon (u8) = 1\nCS_ERR_NOT_EXIST\nCS_OK\nCS_OK\nstatus 1'
says 'note: step 0, set by a peer, was never reached'
says 'note: step 2, service, had no effect: the service was already running'
says 'note: fault 0, service.reply.delay, was never injected'
says 'horizon` had no effect'
[[ $err != *'step 1'* ]] || fail "$last" 'a note on what has happened' "$err"
# A service that ends without an answer has refused nothing.
# shellcheck disable=SC2016 # for perl
expect 2 'did not answer' env -C "$work" perl -MIO::Socket::UNIX -e '
  my $control = IO::Socket::UNIX->new(Local => $ARGV[0], Listen => 1) or die;
  exec $ARGV[1], "serve", "--tell=dump", "--control=$ARGV[0]" if fork;
  $control->accept' mute "$cmapsim"
call 2 serve --tell=dump --control="$work/control" -- true
says 'cannot be used with --tell'
call 2 serve --tell=' ' --control="$work/control"
says 'the line is empty'

test_case 'a control path that is too long for a socket is refused, and not cut'
longest=$(printf 'c%.0s' {1..107})
ends 2 env -C "$work" "$cmapsim" serve --control="$longest" -- "$cmapsim" serve --tell=dump --control="${longest}d"
says 'the path is longer than 107 bytes'
ends 0 env -C "$work" "$cmapsim" serve --control="$longest" -- "$cmapsim" serve --tell=dump

test_case 'without a command, and while another service has the name'
# shellcheck disable=SC2016
call 0 serve -- bash -c '
  "$cmapsim" serve 2>&1 | cut -c1-49
  "$cmapsim" serve --name=other 2>"$TEST_TMPDIR/other" & pid=$!
  until grep -q "serving other over shm" "$TEST_TMPDIR/other"; do sleep 0.01; done
  kill "$pid"; wait "$pid"; echo "status $?"'
prints_just $'cmapsim: the name cmap is already in use in this \nstatus 0'

test_case 'check fails a daemon that never notifies trackers'
call 1 check --corosync=fixtures/wrong/daemon/without_events --service=corosync --transport=shm --cases=20 \
  --shrink-seconds=0 --findings="$work/findings"
prints "does not conform"

finish
