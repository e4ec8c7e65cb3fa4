#!/usr/bin/env bash
# Tests the command as scripts use it: exit statuses, output and errors, and messages for wrong use.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
plans=fixtures/plans
wrong=fixtures/wrong

# The message must be on standard error and have one line, or a second one that says where to find
# help.
refuses() {
  call 2 "$@"
  prints_just ''
  [[ $err == cmapsim:* ]] || fail "$last" "no message of the command" "$err"
  (($(wc -l <"$work/err") <= 2)) || fail "$last" "more than one message" "$err"
}

test_case 'wrong use'
call 0 --help
help=$out
for word in check compare report replay run sweep fuzz serve shrink explain; do prints "  $word "; done
call 0 run --help
prints '--gdb[=PLACE]  '
call 0 check --help
prints --transport
check_help=$out
call 0 help
[[ $out == "$help" ]] || fail "$last" 'is not what --help prints' "$out"
call 0 help check
[[ $out == "$check_help" ]] || fail "$last" 'is not what check --help prints' "$out"
refuses help chek
says 'did you mean "check"'
call 0 --version
newest=$(grep -m 1 -oE '^## [0-9.]+' CHANGELOG.md)
[[ $out == "cmapsim ${newest#'## '}" ]] || fail "$last" "$out, but the newest entry of CHANGELOG.md is $newest"
refuses
says 'check, compare, report, replay, run, sweep, fuzz, serve, shrink, driver-test, explain'
refuses --bogus
refuses check --bogus
says --bogus
refuses check --format=xml
says 'expected one of text, json, junit'
refuses check --transport=tcp
refuses check --service=none
for seed in abc -1 18446744073709551616 1.5 ''; do refuses check "--seed=$seed"; done
for cases in 0 -1 many; do refuses check "--cases=$cases"; done
refuses check --clause='no.such.*'
refuses check --clause='cmap_[get'
says '--clause=cmap_[get: bad glob at column 6: missing "]"'
refuses check --output="$work/no/such/directory/file"
says 'No such file or directory'
refuses check --output="$work"
refuses check --expectations="$work/none.yaml"
says none.yaml
printf 'target: x\nexpectations:\n  - clause: no.such\n    accept: [a]\n    reason: r\n    evidence: e\n' \
  >"$work/expectations.yaml"
refuses check --expectations="$work/expectations.yaml"
says 'expectations.yaml:3:'
refuses check --corosync="$work/no-corosync"
says no-corosync

test_case 'libraries that cannot be tested'
refuses check --library="$work/none.so"
says 'none.so: No such file or directory'
refuses check --library="$work"
says 'there is no libcmap in this directory'
echo text >"$work/text.so"
refuses check --library="$work/text.so"
says 'is not an ELF file'
printf '\x7fELF' >"$work/short.so"
refuses check --library="$work/short.so"
says 'truncated'
elf() { # CLASS TYPE MACHINE, as octal escapes
  printf "\x7fELF%b\001\001\000\000\000\000\000\000\000\000\000%b\000%b\000" "$1" "$2" "$3"
  head -c 100 /dev/zero
}
elf '\001' '\003' '\003' >"$work/i386.so"
refuses check --library="$work/i386.so"
says '32-bit'
elf '\002' '\003' '\267' >"$work/arm.so"
refuses check --library="$work/arm.so"
says 'another architecture'
elf '\002' '\002' '\076' >"$work/program.so"
refuses check --library="$work/program.so"
says 'not a shared library'
elf '\002' '\003' '\076' >"$work/empty.so"
refuses check --service=sim --library="$work/empty.so"
says empty.so

test_case 'values that are empty, unknown or out of range'
refuses check --clause= --service=sim
says '--clause: missing value after =; expected GLOB'
refuses run --plan= -- true
says '--plan: missing value after ='
refuses check --service=corosyn
says '--service: "corosyn" is unknown; did you mean "corosync"?'
refuses check --cases=-5
says '--cases: "-5" is invalid; expected a number from 1 to'
refuses replay ''
says 'plan is empty'
refuses --versio
says 'unknown option "--versio"; did you mean "--version"?'
refuses check --service=sim --findings="$plans/scenarios/event-after-a-day.yaml"
says 'is a file; expected a directory'

test_case 'options that would have no effect'
# option_rules_test.cc walks through all declared pairs. These cases show that some are declared.
plan=$plans/scenarios/whole.yaml
refuses sweep --scenario='ONE/*' "$plan"
says '--scenario cannot be used with PLAN: '
refuses sweep --transport=both -- true
says '--transport=both cannot be used with -- PROGRAM: '
refuses check --service=sim --real-time
refuses replay --real-time "$plan" -- true
refuses replay --real-time "$plan"
says '--real-time needs --corosync or '
refuses shrink --corosync-library-dir=/usr "$plan"
refuses help run --cluster
refuses check --json="$work/result" --junit="$work/result"
says 'name the same file'
call 125 check --service=sim --real-time --bisect --junit="$work/refused.xml"
grep -q -- --real-time "$work/refused.xml" || fail "$last" 'the JUnit file does not have the reason'

test_case 'paths and ids that do not exist'
refuses serve -- tools/cmapsin
says 'did you mean "tools/cmapsim"?'
refuses shrink --clause='cmap_dispach.*' "$plan"
says 'no clause matches; did you mean "cmap_dispatch.*"?'
refuses sweep --scenario=ONE/one-pendign
says 'did you mean "ONE/one-pending"?'

test_case 'explain'
refuses explain cmap_dispach
says 'did you mean "cmap_dispatch"?'
call 0 explain livelock
prints 'livelock, a finding in a program'
call 0 explain wrong-answer-cmap_get-service.process.kill
prints 'wrong answer, a finding'
call 0 explain 'service.reply.*'
prints service.reply.delay
call 0 explain cmap_dispatch.one
prints CS_DISPATCH_ONE
prints dispatch/one/one-pending
call 0 explain cmap_overview
prints 'cmap_overview.track, must'
call 0 explain service.reply.delay
prints 'service.reply.delay, nth: 1, delay: 1d'
refuses explain 'cmap_get.[shortcuts'
says 'explain cmap_get.[shortcuts: bad glob at column 10:'
call 0 explain deleted_tracker.only
prints 'all pending events belong to deleted trackers'
call 0 explain 'handle.finalized(cmap_set)'
prints 'the handle has been finalized (cmap_set)'
call 0 explain handle.finalized
prints 'handle.finalized(FUNCTION)'
call 0 explain situations
prints "deleted_tracker.first: a deleted tracker's event is queued ahead of other events"
refuses explain deleted_tracker.onyl
says 'unknown clause, situation or fault "deleted_tracker.onyl"; did you mean "deleted_tracker.only"?'
refuses explain 'handle.finalized(cmap_sett)'
says 'did you mean "cmap_set"'
refuses explain

test_case 'plans that cannot be run'
refuses replay
printf 'cmapsim: 1\nsteps:\n  - {op: dispatsh, connection: 0, mode: ONE}\n' >"$work/bad.yaml"
refuses replay "$work/bad.yaml"
says 'bad.yaml:3:10:'
says dispatsh
refuses sweep "$work/bad.yaml"
says 'bad.yaml:3:10:'
refuses sweep "$work/none.yaml"
says 'none.yaml: No such file'
refuses sweep --scenario=none
says 'no scenario matches'
refuses sweep --scenario='ONE/[one'
says '--scenario=ONE/[one: bad glob at column 5:'
for jobs in 0 -1 many; do refuses sweep "--jobs=$jobs"; done
refuses sweep --transport=tcp
refuses sweep --library="$work/none.so"
says 'none.so: No such file or directory'
refuses sweep --expectations="$work/none.yaml"

needs_libcmap

test_case 'replay'
for level in host api; do
  call 0 replay --level="$level" "$plans/scenarios/whole.yaml"
  prints '= finished'
  digest=$(head -n -1 "$work/out" | sha256sum)
  [[ $(tail -n 1 "$work/out") == "digest ${digest%% *}" ]] || fail "$last" 'the digest is not that of the trace'
done
[[ $out != *' | '* ]] || fail "$last" 'the API level shows calls of the host'
"$cmapsim" replay --level=api - <"$plans/scenarios/whole.yaml" >"$work/from-stdin"
[[ $(<"$work/from-stdin") == "$out" ]] || fail "$last" 'a plan on standard input gave another trace'
refuses replay --library=../system/lib/x86_64-linux-gnu/libqb.so.100 "$plans/scenarios/whole.yaml"
says cmap_dispatch

printf 'cmapsim: 1\nfaults: [{fault: host.poll.errno, errno: EINTR}, {fault: host.poll.errno, errno: EINTR, nth: 99}]\n' >"$work/late.yaml"
printf 'steps: [{op: initialize}]\n' >>"$work/late.yaml"
call 0 replay "$work/late.yaml"
says 'late.yaml: fault 1, host.poll.errno, was never injected'
[[ $err != *'fault 0'* ]] || fail "$last" 'an injected fault is said not to be'

test_case 'driver-test names the call whose answer is wrong'
call 1 driver-test -- python3 -B fixtures/drivers/wrong.py width
in_order 'WRONG        cmap_set_uint64' 'call      get_uint64 connection=0 key=test.a' \
  'expected  CS_OK value=uint64:4294967296' 'got       CS_OK value=uint64:0' '20 as expected, 1 wrong'

test_case 'sweep'
printf 'cmapsim: 1\nfaults: [{fault: host.poll.errno, errno: EINTR}]\nsteps: [{op: initialize}]\n' >"$work/broken.yaml"
refuses sweep "$work/broken.yaml"
says 'already has faults'
printf 'cmapsim: 1\nsteps:\n  - {op: sleep, duration: 1s}\n' >"$work/empty.yaml"
call 2 sweep "$work/empty.yaml"
says 'there is nothing to sweep'
printf 'cmapsim: 1\nsteps:\n  - {op: initialize}\n  - {op: get, key: a, buffer: 8}\n  - {op: finalize}\n' >"$work/get.yaml"
printf 'target: none\nknown: []\n' >"$work/nothing-known.yaml"
sweep=(sweep --transport=shm --documented-only --output="$work/found" "$work/get.yaml")
call 1 "${sweep[@]}" --expectations="$work/nothing-known.yaml"
prints ': complete'
prints 'finding: left open: connections: cmap_get: host.malloc.errno: shm'
first=$out
call 1 "${sweep[@]}" --expectations="$work/nothing-known.yaml" --jobs=1
[[ $out == "$first" ]] || fail "$last" 'other jobs, other results'
swept=$work/found/sweep/left-open-connections-cmap_get-host.malloc.errno-ENOMEM-shm.yaml
eval "call 1 $(sed -n 's/^# replay: cmapsim //p' "$swept")"
prints '* 0 host.malloc.errno'
says 'finding: left open: connections: cmap_get'
call 0 replay "$swept"
says 'known departure: left open'
call 2 sweep --transport=shm --library="$wrong/crashes.so" "$plans/scenarios/backlog.yaml"
says 'ends with crash even without faults'
says cmap_dispatch

test_case 'sweep and shrink have the notes of replay'
write_plan 'steps: [{op: initialize}, {op: set, by: peer, after: 1h, key: test.a, value: uint8:1}]'
for command in 'sweep --transport=shm --documented-only' shrink; do
  # shellcheck disable=SC2086 # it has several words
  call 0 $command "$work/plan.yaml"
  says 'plan.yaml: step 1, set by a peer, was never reached'
done
call 0 replay --service=sim --corosync=/bin/false "$work/plan.yaml"
says 'note: --corosync has no effect with --service=sim: the daemon is not run'

test_case 'shrink'
refuses shrink
refuses shrink "$work/bad.yaml"
says 'bad.yaml:3:10:'
refuses shrink "$work/none.yaml"
refuses shrink --clause='cmap_[' "$work/get.yaml"
says '--clause=cmap_[: bad glob at column 6:'
call 0 shrink "$work/get.yaml"
prints_just ''
says 'has no finding on libcmap, simulated, shm'
call 1 shrink --library="$wrong/crashes.so" "$plans/scenarios/backlog.yaml"
says 'the plan reproduces: ends as crash'
says 'the shrunk plan reproduces: ends as crash'
says ' = crash'
printf '%s\n' "$out" >"$work/small.yaml"
# This library crashes at the fifth callback.
(($(grep -c 'op: ' "$work/small.yaml") <= 10)) || fail "$last" 'is not small' "$out"
call 1 replay --library="$wrong/crashes.so" "$work/small.yaml"
prints '= crash'
call 1 shrink --library="$wrong/crashes.so" --c-program="$work/small.c" "$work/small.yaml"
grep -q 'cmap_dispatch(connection\[0\], CS_DISPATCH_ALL)' "$work/small.c" || fail "$last" "$(<"$work/small.c")"
call 1 shrink --library="$wrong/crashes.so" --output="$work/again.yaml" "$work/small.yaml"
prints_just ''
cmp -s "$work/small.yaml" "$work/again.yaml" || fail "$last" 'a small plan was made smaller still'
! grep -q generated "$work/small.yaml" || fail "$last" 'has marked a hand-written plan'
sed '1i# finding: crash' "$work/small.yaml" >"$work/found.yaml"
call 1 shrink --library="$wrong/crashes.so" "$work/found.yaml"
prints 'generated: true'

test_case 'check'
small=(--service=sim --transport=shm --cases=200 --shrink-seconds=0)
cd "$work" || exit 2
root=$OLDPWD
clause=--clause=cmap_initialize.several
call 0 check "${small[@]}" "$clause"
prints 'libcmap, simulated, shm: conforms'
[[ -z $err ]] || fail "$last" 'expected nothing on standard error' "$err"
[[ $out != *$'\x1b'* ]] || fail "$last" 'colours where there is no terminal'
[[ ! -e cmapsim-findings ]] || fail "$last" 'a directory of findings without a finding'

# The last line is the result for all targets. If options limited the check, it says what was left
# out.
# shellcheck disable=SC2053  # $1 is a pattern
ends_with() { [[ $(tail -n 1 "$work/out") == $1 ]] || fail "$last" "expected as the last line: $1" "$(tail -n 3 "$work/out")"; }
ends_with 'conforms in what was asked: 1 of 1 selected clause tested, * untested in total (--clause=cmap_initialize.several --cases=200)'
call 0 check --service=sim --transport=shm --cases=5
ends_with 'no difference in 5 cases; * clauses need more evidence'
[[ $out != *'was not run'* ]] || fail "$last" 'no daemon was named' "$out"
prints 'libcmap, simulated, shm: too little evidence for '
prints ' more (use -v to list them)'
call 0 check --service=sim --transport=shm --cases=5 -v --corosync=/bin/false
prints 'live: skipped: the daemon given by --corosync was not run'
[[ $out != *' more (use -v to list them)'* ]] || fail "$last" 'not all clauses are named'

unset TEST_UNDECLARED_OUTPUTS_DIR
call 1 check "${small[@]}" --library="$root/$wrong/same_handle.so"
says '.handle_identifies, found by '
prints 'cmap_initialize.handle_identifies: fails in '
ends_with 'does not conform: * clauses: *'
[[ -d cmapsim-findings ]] || fail "$last" 'no directory of findings'
plan=$(find cmapsim-findings -name '*.cmap_initialize.handle_identifies.yaml' | head -n 1)
index=$(find cmapsim-findings -name index.txt)
grep -q '^again: cmapsim check --library=' "$index" || fail "$last" "no command in $index"
grep -q ": cmap_initialize.handle_identifies: ${plan#"${index%/index.txt}"/}\$" "$index" ||
  fail "$last" "$index does not name $plan" "$(<"$index")"
# A check removes the findings of an earlier check of the same build, but no other files.
stale=${index%/*}/stale.cmap_dec.decreases.yaml mine=${index%/*}/mine.yaml
echo '# clause: cmap_dec.decreases' >"$stale"
cp "$plan" "$mine"
call 1 check "${small[@]}" --library="$root/$wrong/same_handle.so" -v
prints 'libcmap, simulated, shm: does not conform'
prints '    also applies to: cmap.h.handle_filled'
prints '  situations, by clause '
[[ ! -e $stale && -e $mine && -e $plan ]] || fail "$last" 'stale findings, or files of others'
one_failure=(check "${small[@]}" --clause=cmap_initialize.handle_identifies --library="$root/$wrong/same_handle.so")
call 1 "${one_failure[@]}" --findings=elsewhere
[[ -d elsewhere ]] || fail "$last" '--findings was not used'
grep -q '^# clause: cmap_initialize.handle_identifies' "$plan" || fail "$last" "no clause in $plan"
call 1 replay --library="$root/$wrong/same_handle.so" "$plan"
says 'finding: cmap_initialize.handle_identifies'
call 0 replay "$plan"
TEST_UNDECLARED_OUTPUTS_DIR=$work/outputs call 1 "${one_failure[@]}"
[[ -d $work/outputs/cmapsim-findings ]] || fail "$last" 'TEST_UNDECLARED_OUTPUTS_DIR was not used'

# A long search prints its first cause once, and --fail-fast ends it there.
call 1 check --service=sim --transport=shm --cases=500 --clause=cmap_initialize.handle_identifies --library="$root/$wrong/same_handle.so"
says '/first/'
call 1 check --service=sim --fail-fast --library="$root/$wrong/same_handle.so"
says 'it ended at the first failure'
prints 'does not conform'
call 2 check --service=sim --fail-fast --update-expectations=new.yaml

# If a clause is judged as another one, it fails with that one.
call 1 check "${small[@]}" --clause=cmap.h.handle_filled --library="$root/$wrong/same_handle.so"
says 'finding: libcmap, simulated, shm: cmap_initialize.handle_identifies'
prints 'as for cmap_initialize.handle_identifies: '

json=(check "${small[@]}" "$clause" --seed=7 --format=json)
call 0 "${json[@]}"
without_wall() { grep -v '_ms"'; }
first=$(without_wall <<<"$out")
call 0 "${json[@]}"
[[ $(without_wall <<<"$out") == "$first" ]] || fail "$last" 'two runs of one seed differ'
call 0 "${json[@]}" --output=report.json
prints_just ''
[[ $(without_wall <report.json) == "$first" ]] || fail "$last" 'the file has something else'
[[ $(find . -maxdepth 1 -name 'report.json*') == ./report.json ]] || fail "$last" 'leftovers'
echo before >kept.json
refuses "${json[@]}" --library="$work/text.so" --output=kept.json
[[ $(<kept.json) == before ]] || fail "$last" 'a failed run touched the file'

test_case 'what changed between two checks'
few=(check "${small[@]}" --format=json)
call 0 "${few[@]}" --output=old.json
call 0 "${few[@]}" --output=other-seed.json --seed=2
call 1 "${few[@]}" --output=new.json --library="$root/$wrong/same_handle.so"
call 0 compare old.json other-seed.json
prints 'seed: 1, now 2'
ends_with '0 newly failing, 0 fixed, *'
call 0 report --format=json --findings=plans old.json
says 'note: --findings has no effect without sharded results'
call 1 compare old.json new.json
prints '    cmap_initialize.handle_identifies ['
head -c 3000 old.json >cut.json
refuses compare cut.json new.json
says 'cut.json:'
refuses compare old.json none.json
says 'none.json: No such file or directory'
refuses check --baseline=none.json
call 0 check "${small[@]}" --library="$root/$wrong/same_handle.so" --baseline=new.json
ends_with '0 newly failing, 0 fixed, *'
call 1 check "${small[@]}" --library="$root/$wrong/same_handle.so" --baseline=old.json
call 125 check --library="$work/text.so" --bisect
call 1 "${one_failure[@]}" --bisect

test_case 'replay as a regression test'
call 0 replay "$root/fixtures/plans/defects/shortcut-without-place.yaml"
says 'known departure: undocumented.null_output'
plan=fixtures/plans/scenarios/event-after-a-day.yaml
call 0 replay --expect=finished "$root/$plan"
digest=$(tail -n 1 "$work/out")
call 0 replay --expect="${digest#digest }" "$root/$plan"
call 1 replay --expect=crash "$root/$plan"
says 'expected the ending "crash", got "finished"'
refuses replay --expect=finnished "$root/$plan"
says 'did you mean "finished"'
refuses replay /dev/zero
says 'is longer than 64 MiB'

test_case 'after an interrupt, the command writes its results'
set -m
"$cmapsim" check --service=sim --transport=shm --cases=100000000 --format=json --output=cut-short.json \
  2>"$work/err" &
long=$!
set +m
until grep -q ' \.\.\.$' "$work/err"; do sleep 0.1; done
kill -INT "$long"
wait "$long"
status=$?
((status == 130)) || fail 'check, interrupted' "exit status $status" "$(<"$work/err")"
grep -q '"trouble": "interrupted"' cut-short.json || fail 'check, interrupted' 'not marked so'

test_case 'readers that close the pipe, and full disks'
"$cmapsim" check "${small[@]}" "$clause" | true
status=${PIPESTATUS[0]}
((status <= 2)) || fail 'check | true' "exit status $status"
"$cmapsim" check "${small[@]}" "$clause" >/dev/full 2>"$work/err"
status=$?
((status == 2)) || fail 'check >/dev/full' "exit status $status"
grep -q 'No space left' "$work/err" || fail 'check >/dev/full' "$(<"$work/err")"

test_case 'live'
if "$cmapsim" check --service=corosync --transport=shm --cases=1 >"$work/out" 2>"$work/err" ||
  ! grep -q '^cmapsim: --service=corosync:' "$work/err"; then
  printf '#!/bin/sh\necho "out of patience" >&2\nexit 1\n' >no-daemon
  chmod +x no-daemon
  refuses_live() {
    call 2 check --service=corosync --transport=shm --cases=1 "--corosync=$1"
    prints_just ''
    says 'cmapsim: libcmap, live, shm: '
  }
  refuses_live ./no-daemon
  says 'out of patience'
else
  echo "SKIPPED: live: $(<"$work/err")"
  call 0 check --transport=shm --cases=50 "$clause"
  prints 'live: skipped: '
fi

finish
