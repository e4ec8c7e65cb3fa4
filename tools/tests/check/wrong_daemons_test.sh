#!/usr/bin/env bash
# Tests that `check` fails a corosync with the defects of wrong_daemon.cc (conformance/targets),
# and that no daemon can make it wait.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
corosync=$TEST_SRCDIR/system/sbin/corosync
needs_corosync

# daemon DEFECT: writes the script $work/corosync. With launch='', it does not exec the daemon.
daemon() {
  cat >"$work/corosync" <<SCRIPT
#!/bin/sh
LD_PRELOAD="\$LD_PRELOAD:$PWD/conformance/targets/wrong_daemon.so" WRONG_DAEMON='$1' ${launch-exec} $corosync "\$@"
exit
SCRIPT
  chmod +x "$work/corosync"
}
live=(--service=corosync --corosync="$work/corosync" --transport=shm)
# check STATUS DEFECT CLAUSE CASES
check() {
  daemon "$2"
  call "$1" check "${live[@]}" --clause="$3" --cases="$4" --shrink-seconds=0 --findings="$work/findings"
}

if ! is_long_part; then
  test_case 'a daemon must exit after SIGTERM'
  check 0 none undocumented.shutdown 750
  check 1 aborts_at_shutdown undocumented.shutdown 750
  says 'after SIGTERM, the service ends with signal SIGABRT'
  check 1 hangs_at_shutdown undocumented.shutdown 750
  says 'the service does not exit after SIGTERM'
  check 1 no_handler_for_sigterm undocumented.shutdown 750
  says 'after SIGTERM, the service ends with signal SIGTERM'

  test_case 'the same holds behind a wrapper script that does not exec the daemon'
  launch='' check 0 none undocumented.shutdown 750
  launch='' check 1 aborts_at_shutdown undocumented.shutdown 750
  says 'after SIGTERM, the service ends with exit status 134'
  launch='' check 1 hangs_at_shutdown undocumented.shutdown 750
  says 'the service does not exit after SIGTERM'
  finish
fi

test_case 'a case that cannot be prepared is left out, and the check goes on'
check 1 refuses_set cmap_set.returns 20
prints 'does not conform: 1 clause: cmap_set.returns'
check 2 refuses_set cmap_delete.read_only 1
prints 'a case could not be prepared: '
# The keys of a case are deleted by an iteration.
check 1 endless_iteration cmap_iter_next.next 3

test_case 'a daemon that exceeds the memory limit during a case ends the check'
daemon 'grow 40'
expect 2 'corosync used more than 100 MiB of memory; --memory-limit=SIZE' \
  "$cmapsim" check "${live[@]}" --memory-limit=100MiB --findings="$work/findings"

test_case 'a build without udpu'
# A smaller check does not reach the case that needs udpu.
cat >"$work/corosync" <<SCRIPT
#!/bin/sh
for word; do
  if grep -qs 'transport: udpu' -- "\$word"; then echo 'udpu is not built in' >&2 && exit 8; fi
done
exec $corosync "\$@"
SCRIPT
call 0 check "${live[@]}" --clause=cmap_get.value --cases=300
says $'the last lines of its log:\n  udpu is not built in'

test_case 'statistics that are there, but wrong'
check 1 counts_twice cmap_keys.stats.ipcs 2
prints 'stats.ipcs.global.active changed by +4; expected +2'

test_case 'events that do not come'
check 1 no_delete_of_statistic cmap_keys.stats.tracked_prefix 1
prints 'not called'
check 1 drops_queue cmap_dispatch.one 55
says 'by full-ring/'
# A dispatch of ALL need not get an event that was held back, but a later one must.
call 1 check --service=corosync --corosync="$work/corosync" --transport=socket --shrink-seconds=0 \
  --clause=cmap_track_add.notify_fn --seed=13 --cases=1000 --findings="$work/findings" --format=json
out=$(jq -r '.[].results[] | select(.verdict == "fail") | .property' <<<"$out")
prints dispatch/one-nonblocking/large-values
# Shrinking goes on after a plan whose first keys the daemon refuses.
sed 's/mode: ALL/mode: BLOCKING/' fixtures/plans/regressions/event-held-back.yaml >"$work/lost.yaml"
call 1 shrink --corosync="$work/corosync" "$work/lost.yaml"
says 'the shrunk plan reproduces: '

test_case 'events that a request or a quiet time costs'
check 1 untrack_drops_queue cmap_track_add.notify_fn 200
says 'by long/backlog'
check 1 forgets_quiet_client cmap_dispatch.one 130
says 'by connections/quiet'

test_case 'slots that are used again'
check 1 any_handle_of_slot cmap_iter_finalize.frees 6
says 'by reused-slot/iterator'
check 1 event_for_slot cmap_track_add.notify_fn 150
says 'by reused-slot/tracker'

test_case 'what only an enumerated case reaches'
check 1 skips_after_deletion cmap_iter_next.next 300
says 'by enumerated/iteration,'
check 1 frees_statistics cmap_iter_finalize.returns 500
says 'by enumerated/iteration-of-statistics'
check 1 awaits_handshake cmap_initialize.returns 1000
says 'by enumerated/silent-client'
check 1 queues_10000 cmap_dispatch.blocking 1000
says 'by enumerated/backlog'
check 1 tells_first_of_twins cmap_keys.stats.tracked_key 1000
says 'by enumerated/actors/doubled-trackers'

test_case "corosync's own keys"
check 1 admits_for_ever cmap_keys.uidgid 3
prints 'expected CS_ERR_ACCESS, got CS_OK'

test_case "a program that takes no events fills the daemon's own queue, unless a fault needs the shim's"
{
  printf 'cmapsim: 1\nsteps:\n  - {op: signal, signal: SIGSTOP, after: 1s}\n'
  printf '  - {op: set, by: peer, after: 2s, key: test.a, value: string:"%08000d"}\n' {1..100}
  printf '  - {op: signal, signal: %s}\n' 'SIGCONT, after: 3s' 'SIGTERM, after: 9s'
} >"$work/full.yaml"
daemon aborts_at_queue
# The defect is loaded before the shim, so that only the daemon's own calls reach it.
# shellcheck disable=SC2016 # the variable is part of the script
sed -i 's/"\$LD_PRELOAD:\([^"]*\)"/"\1:$LD_PRELOAD"/' "$work/corosync"
full=(run --corosync="$work/corosync" --plan="$work/full.yaml")
call 2 "${full[@]}" -- corosync-cmapctl -t test.a
says 'corosync on node1 ended with Aborted'
echo 'faults: [{fault: service.event.delay, nth: 1, delay: 1ms}]' >>"$work/full.yaml"
call 1 "${full[@]}" -- corosync-cmapctl -t test.a
says 'crash SIGTERM'

test_case 'the genuine daemon waits for the byte that announces a request, and never sends the reply'
cat >"$work/blocked.yaml" <<'PLAN'
cmapsim: 1
faults:
  - {fault: host.send.errno, errno: EINTR, nth: 2}
  - {fault: service.reply.delay, delay: 3s, nth: 1}
steps:
  - {op: initialize}
  - {op: set, key: test.a, value: uint8:1}
  - {op: set, key: test.a, value: uint8:2}
PLAN
call 0 replay --service=corosync --expect=stall "$work/blocked.yaml"
call 0 shrink --seconds=1 --service=corosync "$work/blocked.yaml"
says 'has no finding'

test_case 'libqb closes descriptor 0 after each failed socket, and no connection may have that number'
cat >"$work/sockets.yaml" <<'PLAN'
cmapsim: 1
faults:
  - {fault: host.socket.errno, errno: EMFILE, nth: 1}
  - {fault: host.socket.errno, errno: EMFILE, nth: 3}
steps:
  - {op: initialize, connection: 1}
  - {op: initialize}
  - {op: initialize, connection: 1}
  - {op: dispatch, mode: ALL}
PLAN
call 0 replay --service=corosync "$work/sockets.yaml"
prints '< 3 CS_OK'

test_case 'a daemon may send an event after its reply'
check 0 event_after_reply 'cmap_dispatch.all*' 60

test_case 'Ctrl-C ends the wait for a worker'
# This daemon never starts, which the worker would wait for.
mkfifo "$work/started"
cat >"$work/corosync" <<SCRIPT
#!/bin/sh
[ "\$1" != -v ] || exec $corosync -v
echo >'$work/started'
exec sleep 1000
SCRIPT
last='check with Ctrl-C'
env --default-signal=INT "$cmapsim" check "${live[@]}" --real-time --findings="$work/findings" \
  >"$work/out" 2>&1 &
checking=$!
read -r <"$work/started"
kill -INT $checking
wait $checking
status=$?
out=$(<"$work/out")
((status == 130)) || fail "$last" "exit status $status, expected 130" "$out"
prints interrupted

test_case 'a genuine daemon gives two connections of one virtual instant different names'
cat >"$work/again.yaml" <<'END'
cmapsim: 1
transport: socket
steps:
  - {op: initialize}
  - {op: track_add, key: a.b, track: [add], on_callback: [{steps: [{op: finalize}, {op: initialize, connection: 1}]}]}
  - {op: set, by: peer, key: a.b, value: uint8:1}
  - {op: dispatch, mode: ONE}
END
call 0 replay --corosync="$corosync" --library=fixtures/reimplementation/libcmap.so.4 "$work/again.yaml"
prints '< 3 CS_OK'

finish
