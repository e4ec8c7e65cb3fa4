#!/usr/bin/env bash
# Tests that the genuine library and daemon are not blamed for what the machine decides: the size of
# a socket's buffer, and what lies behind a buffer in memory.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
regressions=fixtures/plans/regressions

test_case 'undefined behaviour is a known departure of the interrupted request, whichever signal ends it'
call 1 shrink --seconds=1 --clause=cmap_track_add.returns $regressions/read-beyond-buffer.yaml
says 'known departure: '
call 1 shrink --seconds=1 --clause=cmap_track_add.returns --driver='python3 fixtures/drivers/driver.py' \
  $regressions/read-beyond-buffer.yaml
says 'known departure: '

corosync=$TEST_SRCDIR/system/sbin/corosync
needs_corosync

test_case 'an event that the daemon holds back is not pending yet'
call 0 replay --service=corosync $regressions/event-held-back.yaml
callbacks=$(grep -c ' ! ' <<<"$out")
((callbacks == 12)) || fail "$last" "$callbacks callbacks, expected 12 of 13"
call 0 shrink --service=corosync $regressions/event-held-back.yaml
says 'has no finding'

# plan TRANSPORT: writes a plan that connects, and goes on with the lines of standard input.
plan() {
  printf '%s\n' 'cmapsim: 1' "transport: $1" \
    'keys: [{key: test.a, value: binary:00*16384}, {key: test.b, value: uint8:0}]' \
    steps: '  - {op: initialize}' "$(cat)" >"$work/plan.yaml"
}
sets() { printf '  - {op: set, by: peer, key: test.a, value: binary:%02x*16384}\n' "$@"; }
steps() { printf '  - {op: %s}\n' "$@"; }
tracks() { steps 'track_add, key: test., track: [modify, prefix]'; }
is_accepted() { call 0 shrink --service=corosync --seconds=1 "$work/plan.yaml"; }

test_case "the daemon's monotonic clock counts from 1,000 s, also after a day that it has not seen"
cat >"$work/with_uptime" <<SCRIPT
#!/bin/sh
LD_PRELOAD="\$LD_PRELOAD:$PWD/conformance/targets/wrong_daemon.so" WRONG_DAEMON=knows_uptime exec $corosync "\$@"
SCRIPT
chmod +x "$work/with_uptime"
steps 'sleep, duration: 1d' 'inc, key: test.b' | plan shm
call 0 replay --corosync="$work/with_uptime" "$work/plan.yaml"
prints '< 2 CS_OK'

# The newest tracker of a key is told first, so the event of the oldest one is held back.
{ steps 'track_add, key: test.a, track: [modify], tracker: '{0..4} && sets {1..3} && steps 'dispatch, mode: ALL'; } | plan socket
is_accepted
{
  tracks && sets {1..13}
  steps 'set, by: peer, after: 1ms, key: test.b, value: uint8:1' 'sleep, duration: 1s' 'dispatch, mode: ALL'
} | plan socket
is_accepted
{
  tracks && sets {1..14} && steps 'start, task: 1' 'dispatch, mode: ALL' 'join, task: 1'
  echo 'tasks: [{task: 1, steps: [{op: get, key: test.b}]}]'
} | plan socket
is_accepted

test_case "a dispatch that waits for it is no deadlock, also on the machine's clock"
# The ring holds 31.
{ tracks && sets {1..40} && for _ in {1..40}; do steps 'dispatch, mode: ONE'; done; } | plan shm
call 0 replay --service=corosync --real-time --expect=finished "$work/plan.yaml"

test_case 'a daemon is judged by the keys that its release protects'
# imitate VERSION KEY: makes a copy of the daemon with that version, which protects that key in
# place of totem.rrp_mode. Both texts keep their length.
imitate() {
  FROM=$installed TO=$1 KEY=$2 perl -0777 -pe \
    's/\Q$ENV{FROM}\E\0/$ENV{TO}\0/g; s/totem\.rrp_mode\0/pack "a15", $ENV{KEY}/ge' "$corosync" >"$work/imitation"
  chmod +x "$work/imitation"
}
installed=$("$corosync" -v | sed -n "s/.*version '\(.*\)'.*/\1/p")
[[ $installed == 3.1.[5-9] ]] || skip_rest "corosync $installed cannot be made to imitate another release"
check=(check --corosync="$work/imitation" --service=corosync --transport=shm --shrink-seconds=0
  --clause='cmap_set.re*' --cases=60 --findings="$work/findings")
imitate 3.2.0 totem.ip_dscp
call 0 "${check[@]}"
[[ $out != *'newest known'* ]] || fail "$last" "$out"
imitate 9.0.0 totem.ip_dscp
call 0 "${check[@]}"
prints 'corosync 9.0.0 is newer than'
write_plan 'corosync: installed
steps: [{op: initialize}, {op: set, key: totem.ip_dscp, value: uint8:1}]'
mkdir "$work/bin" && cp "$work/imitation" "$work/bin/corosync"
PATH=$work/bin:$PATH call 0 replay "$work/plan.yaml"
prints '< 1 CS_ERR_ACCESS'
says 'the installed corosync 9.0.0 is newer than'
imitate 9.0.0 totem.rrp_mode
call 1 replay --corosync="$work/imitation" "$work/plan.yaml"
imitate "$installed" totem.ip_dscp
call 1 "${check[@]}"
prints 'does not conform: 1 clause: cmap_set.read_only'

finish
