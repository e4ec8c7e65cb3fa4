#!/usr/bin/env bash
# Tests that long plans and large corpora end as the documents say, and that bounds hold for them.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
wrong=$PWD/fixtures/wrong/callback_twice.so
cd "$TEST_TMPDIR" || exit 1

# ends_on STATUS PATTERN ARG...: one of the last lines matches.
ends_on() {
  "$cmapsim" "${@:3}" 2>&1 </dev/null | tail -n 40 >out
  local status=${PIPESTATUS[0]}
  [[ $status == "$1" ]] && grep -qwE -- "$2" out && return
  fail "${*:3}: status $status, expected $1 and: $2" "$(tail -n 5 out)"
}
begin() { printf 'cmapsim: 1\nsteps:\n- {op: initialize}\n'; }
# steps COUNT FIELDS: & in the fields stands for the number of the step.
steps() { seq "$1" | sed "s/.*/- {$2}/"; }

test_case 'a finite plan is no livelock and no crash'
{
  begin
  steps 1000 'op: track_add, tracker: &, key: t., track: [add, modify, prefix]'
  steps 300 'op: set, key: t.a, value: uint32:&}\n- {op: dispatch, mode: ALL'
} >events.yaml
ends_on 2 '= limit trace' replay events.yaml
ends_on 2 'the run ended early with limit trace' shrink --seconds=0 --clause='cmap_dispatch.all' events.yaml
{ begin && steps 600 'op: initialize, connection: &'; } >connections.yaml
(ulimit -v 8388608 && ends_on 2 '= limit memory' replay connections.yaml && finish) || failures=$((failures + 1))

test_case 'without time, shrink stops'
{
  begin
  steps 1 'op: track_add, key: t.a, track: [add]}\n- {op: set, key: t.a, value: uint8:1}\n- {op: dispatch'
  steps 30000 'op: sleep, duration: &ms'
} >long.yaml
"$cmapsim" shrink --seconds=0 --library="$wrong" long.yaml >small.yaml 2>out
grep -q 'the time limit (--seconds) was reached' out || fail 'shrink does not say that it stopped'

test_case 'the bounds of fuzz hold for its corpus'
mkdir corpus
for nth in {1..100}; do
  echo "{cmapsim: 1, faults: [{fault: host.open.errno, nth: $nth, errno: ENFILE}]}" >"corpus/$nth.yaml"
done
ends_on 0 'only [0-9]{1,2} of its 100 cases ran' fuzz --for=1ns --corpus=corpus -- true
ends_on 0 '^10 runs' fuzz --runs=10 --corpus=corpus -- true

test_case 'a sweep of a plan that is twice as long has hardly more runs'
runs_of() {
  { begin && steps "$1" 'op: set, key: t.a, value: uint32:&'; } >sets.yaml
  ends_on 0 'repeated points skipped.*: complete' sweep --transport=socket --documented-only sets.yaml
  runs=$(sed -n 's/.* injected successfully in [0-9]* of \([0-9]*\) runs.*/\1/p' out)
}
runs_of 110 && fewer=$runs && runs_of 220
((runs < fewer * 5 / 4)) || fail "$fewer runs for 110 steps, and $runs for 220"
ends_on 2 'not complete: the time limit expired' sweep --for=1ns sets.yaml
printf 'cmapsim: 1\nsteps: []\n' >empty.yaml
ends_on 2 'the plan makes no call' sweep empty.yaml
ends_on 2 '--unfair can be used only with a program' sweep --unfair sets.yaml

finish
