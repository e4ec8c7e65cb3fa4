#!/usr/bin/env bash
# Tests that the genuine library and daemon are not blamed for what the machine decides: the size of
# a socket's buffer, and what lies behind a buffer in memory.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
regressions=fixtures/plans/regressions

# --- Undefined behaviour is a known departure, whichever signal ends it.
call 1 shrink --seconds=1 --clause=cmap_get.returns $regressions/read-beyond-buffer.yaml
says 'known departure: '
call 1 shrink --seconds=1 --clause=cmap_get.returns --driver='python3 fixtures/drivers/driver.py' \
  $regressions/read-beyond-buffer.yaml
says 'known departure: '

corosync=$TEST_SRCDIR/system/sbin/corosync
if [[ ! -x $corosync ]]; then
  echo 'SKIPPED the daemon: no corosync is installed; install the package corosync'
  finish
fi

# --- An event that the daemon holds back is not pending yet.
call 0 replay --service=corosync $regressions/event-held-back.yaml
callbacks=$(grep -c ' ! ' <<<"$out")
((callbacks == 12)) || fail "$last" "$callbacks callbacks, expected 12 of 13"
call 0 shrink --service=corosync $regressions/event-held-back.yaml
says 'shows nothing bad'

# --- A dispatch that waits for it is no deadlock, also on the machine's clock. The ring holds 31.
{
  printf 'cmapsim: 1\nsteps:\n  - {op: initialize}\n  - {op: track_add, key: test.a, track: [add, modify]}\n'
  printf '  - {op: set, by: peer, key: test.a, value: binary:%02x*16384}\n' {1..40}
  printf '  - {op: dispatch, mode: ONE} # %s\n' {1..40}
} >"$work/waits.yaml"
call 0 replay --service=corosync --real-time --expect=finished "$work/waits.yaml"

finish
