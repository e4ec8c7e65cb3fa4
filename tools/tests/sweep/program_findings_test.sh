#!/usr/bin/env bash
# Tests that the statements about tools in docs/corosync/findings-corosync.md are still true.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh

test_case 'corosync-cmapctl cuts a list short without a message'
run 0 -- corosync-cmapctl
whole=$(wc -l <"$work/out")
run 0 --plan="$plans/list-cut-short.yaml" -- corosync-cmapctl
part=$(wc -l <"$work/out")
((part > 0 && part < whole / 2)) || fail "$last" "$part of $whole keys"
[[ $err != *CS_ERR* ]] || fail "$last" "it told of the error" "$err"

test_case 'corosync-cmapctl exits with 0 after a refused get'
run 0 --plan="$plans/get-refused.yaml" -- corosync-cmapctl -g totem.version
prints_just ''
says 'CS_ERR_LIBRARY'

test_case 'corosync-cmapctl cuts a deletion short without a message'
run 0 --plan="$plans/deletion-cut-short.yaml" --trace="$work/trace" -- corosync-cmapctl -D app.
[[ $(grep -c ' delete ' "$work/trace") == 1 ]] || fail "$last" 'it must delete one of two keys'
[[ $err != *CS_ERR* ]] || fail "$last" "it told of the error" "$err"

test_case 'a tracker gets no more events after a failed allocation'
watcher=fixtures/programs/wrong/watcher_right
run 0 --plan="$plans/tracking-never-again.yaml" -- $watcher
prints_just ''
sed '/^faults/,/malloc/d' "$plans/tracking-never-again.yaml" >"$work/no-fault.yaml"
run 0 --plan="$work/no-fault.yaml" -- $watcher
prints_just $'limit 0\nlimit 7'

test_case 'a failed connection leaves a descriptor'
run 1 --plan="$plans/busy-map-stays-connected.yaml" --trace="$work/trace" -- corosync-cmapctl -g totem.version
grep -q '| left fds=1 ' "$work/trace" || fail "$last" "$(tail -n 3 "$work/trace")"

test_case 'corosync-notifyd does not report changes of members'
if [[ -x /usr/sbin/corosync-notifyd ]]; then
  plan=$plans/member-left-untold.yaml
  run 0 --plan="$plan" -- corosync-notifyd -f -o -n
  says '10.0.0.2[2] ip:10.0.0.2 joined'
  [[ $err != *' left'* && $err != *CS_ERR* && $err != *emory* ]] || fail "$last" "it told of it" "$err"
  run 0 --plan="$plans/members-never-told.yaml" -- corosync-notifyd -f -o -n
  [[ $err != *joined* && $err != *' left'* ]] || fail "$last" "it told of members" "$err"
  sed '/op: delete/d' "$plan" >"$work/no-fault.yaml"
  run 0 --plan="$work/no-fault.yaml" -- corosync-notifyd -f -o -n
  says '10.0.0.2[2] ip:10.0.0.2 left'
else
  echo 'skipped: corosync-notifyd (install the package corosync-notifyd)'
fi

finish
