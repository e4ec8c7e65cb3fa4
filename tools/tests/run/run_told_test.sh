#!/usr/bin/env bash
# Tests what `cmapsim run` gives to a program, and its notes at the end. The notes name each part of
# a plan that had no effect, and the trace has the requests to the service.
# shellcheck disable=SC2016 # messages have backquotes
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh

sampler=fixtures/programs/sampler

test_case 'what the program gets'
SAMPLER=here run 1 -- $sampler name
prints_just "$sampler unset"
says 'cmapsim: exit 3 after 0 of virtual time'
run 3 --pass-status --env=SAMPLER='a b=c' --env OTHER=1 -- $sampler name
prints_just "$sampler a b=c"
SAMPLER=here run 1 --env=SAMPLER -- $sampler name
prints_just "$sampler here"
run 2 --env=SAMPLER -- $sampler name
says '"SAMPLER" is not set'
run 2 --env==x -- $sampler name
says 'missing variable name'
run 0 -- corosync-cmapctl -h
prints 'usage:  corosync-cmapctl '

test_case 'a fault of libcmap counts the matching calls of all processes, with or without a trace'
write_plan "faults: [{fault: libcmap.call.error, function: cmap_get, key: 'totem.v*', nth: 2, error: CS_ERR_BUSY}]"
reads='for key in version cluster_name; do corosync-cmapctl -g totem.$key; done; corosync-cmapctl -g totem.version'
run 0 --plan="$work/plan.yaml" -- sh -c "$reads; true"
untraced=$out$err
must_have 'the error' "$untraced" CS_ERR_BUSY
run 0 --plan="$work/plan.yaml" --trace="$work/trace" -- sh -c "$reads; true"
[[ $out$err == "$untraced"* ]] || fail "$last" "$out$err"
must_have 'the trace' "$(<"$work/trace")" '* 0 libcmap.call.error nth=2 function=cmap_get'
run 2 --plan="$work/plan.yaml" -- corosync-cmapctl -g totem.cluster_name
says 'fault 0, libcmap.call.error, was never injected'
echo 'steps: [{op: initialize}]' >>"$work/plan.yaml"
expect 2 'can be used only with programs and unit tests' tools/cmapsim replay "$work/plan.yaml"

test_case 'parts of the plan that had no effect'
cat >"$work/undone.yaml" <<'END'
cmapsim: 1
faults: [{fault: service.process.kill, nth: 99}]
steps:
  - {op: set, by: peer, key: config.reload_in_progress, value: uint8:1}
  - {op: set, by: peer, key: test.a, value: uint8:1}
  - {op: delete, by: peer, after: 1h, key: test.a}
END
run 2 --plan="$work/undone.yaml" -- corosync-cmapctl -g test.a
says 'undone.yaml: fault 0, service.process.kill, was never injected'
says 'undone.yaml: step 0, set by a peer, failed: CS_ERR_ACCESS; clients cannot change config.reload_in_progress'
says 'undone.yaml: step 2, delete by a peer, was never reached'
[[ $err != *'step 1'* ]] || fail "$last" "$err"
says 'or mark it `optional: true`'
run 1 --strict --plan="$work/undone.yaml" -- false
says 'fault 0, service.process.kill, was never injected'
run 0 --pass-status --plan="$work/undone.yaml" -- true
call 2 replay "$work/undone.yaml" -- true
says 'fault 0, service.process.kill, was never injected'
says 'or mark it `optional: true`'
call 1 replay "$work/undone.yaml" -- false
call 0 replay --expect=exit "$work/undone.yaml" -- true
echo 'generated: true' >>"$work/undone.yaml"
call 0 replay "$work/undone.yaml" -- true
run 0 --plan="$work/undone.yaml" -- true
says 'fault 0, service.process.kill, was never injected'
run 2 --strict --plan="$work/undone.yaml" -- true
says '--strict: '
for part in 'faults: [{fault: service.process.kill, nth: 99' 'steps: [{op: service, action: start' \
  'steps: [{op: delete, by: peer, key: no.such.key' 'steps: [{op: signal, signal: SIGHUP, after: 1h'; do
  write_plan "$part}]"
  run 2 --until=2h --plan="$work/plan.yaml" -- sleep 1
  write_plan "$part, optional: true}]"
  run 0 --strict --plan="$work/plan.yaml" -- sleep 1
done
write_plan 'steps: [{op: get, by: peer, key: no.such.key}, {op: signal, signal: SIGHUP, after: 1h}]'
run 0 --until=1m --plan="$work/plan.yaml" -- sleep 2h
run 0 --strict --plan=$plans/tracking-over-days.yaml -- corosync-cmapctl -t test.a
[[ $err != *note* ]] || fail "$last" "$err"

write_plan 'schedule: {one_in: 2, switches: [{at: 3, task: 1}]}
steps:
  - {op: service, action: start}
  - {op: service, action: kill, after: 1s}
  - {op: service, action: stop, after: 2s}
  - {op: service, action: start, after: 3s}
  - {op: input, value: "binary:61*70000"}'
run 2 --strict --plan="$work/plan.yaml" -- sleep 5
says 'step 0, service, had no effect: the service was already running'
says 'step 2, service, had no effect: the service was not running'
[[ $err != *'step '[13]* ]] || fail "$last" "$err"
says 'never switched threads'
says 'switch 0 in `schedule` had no effect'
says 'standard input buffers only 64 KiB'
write_plan 'schedule: {one_in: 1, switches: [{task: 1}]}'
run 0 --strict --plan="$work/plan.yaml" -- fixtures/programs/joins_threads
if [[ -x /usr/sbin/corosync ]]; then
  write_plan 'corosync: 3.1.10.24
keys: [{key: app.a, value: uint8:1, read_only: true}, {key: stats.srp.mcast_tx, value: uint64:7}]
steps: [{op: member, node: 1, status: joined, address: 10.0.0.9}]'
  run 2 --strict --corosync --plan="$work/plan.yaml" -- true
  for text in '`corosync: 3.1.10.24` had' '`keys` cannot replace' '`read_only` for app.a had' \
    'stats.srp.mcast_tx was not set' '`address` in step 0' 'the node was already running'; do
    says "$text"
  done
  run 0 --strict --plan="$work/plan.yaml" -- true
  # The program ends corosync, so the start has its effect.
  write_plan 'steps: [{op: service, action: start, after: 5s}]'
  run 0 --strict --corosync --plan="$work/plan.yaml" -- sh -c 'corosync-cfgtool -H; sleep 6'
fi
write_plan 'steps: [{op: reload, deleted: [nodelist.node.0., totem.tokne, totem.version]}]'
run 2 --strict --plan="$work/plan.yaml" -- sleep 1
says 'deleting totem.tokne in step 0, reload, had no effect: there is no such key'
[[ $err != *'version in'* && $err != *'0. in'* ]] || fail "$last" "$err"

test_case 'a client of other services gets no note'
run 0 -- corosync-quorumtool -s
[[ $err != *note* ]] || fail "$last" "$err"

test_case 'statistics: clients cannot set them, and they count by themselves'
printf 'cmapsim: 1\nsteps: [{op: set, by: peer, key: stats.srp.mcast_tx, value: uint64:7}]\n' >"$work/statistic.yaml"
run 2 --plan="$work/statistic.yaml" -- corosync-cmapctl -m stats -g stats.srp.mcast_tx
prints_just 'stats.srp.mcast_tx (u64) = 4'
says 'failed: CS_ERR_ACCESS; clients cannot change stats.srp.mcast_tx'
if [[ -x /usr/bin/python3 ]]; then
  client=(/usr/bin/python3 fixtures/programs/others/cmap_client.py)
  run 0 --strict -- "${client[@]}" 6
  says 'cmapsim: exit 0 after 9s of virtual time'
  simulated=$(head -n 14 <<<"$out")
  out=$("$cmapsim" serve -- "${client[@]}" 2 2>&1)
  prints_just "$simulated"
fi

test_case 'connections: any number one after the other; a note names those that stay open'
run 0 --strict --until=10d -- $sampler often 1000
prints_just '1000 samples'
run 0 -- $sampler open 700
prints_just '700 connections'
says 'note: 700 connections were open when the program ended'

test_case "the trace: requests, and the program's calls"
run 0 --trace="$work/trace" -- corosync-cmapctl -s test.a u8 7
for line in ' > [0-9]+ set_uint8 handle=h1 key=test.a value=uint8:7$' ' < [0-9]+ CS_OK$' \
  ' \| service connection=0 request=set key=test.a value=uint8:7 nth=2$'; do
  grep -Eq "$line" "$work/trace" || fail "$last" "the trace lacks $line" "$(grep -v ' | ' "$work/trace")"
done
run 0 --plan=$plans/tracking-over-days.yaml --trace="$work/trace" -- corosync-cmapctl -t test.a
grep -Eq ' ! [0-9]+ handle=h1 track=k1 event=ADD key=test.a new=uint8:1 old=unset$' "$work/trace" ||
  fail "$last" "the trace has no callback" "$(grep -v ' | ' "$work/trace")"
run 2 --nth -- true
says '--nth needs --trace'
run 0 --nth --trace="$work/trace" -- corosync-cmapctl -g totem.version
# A fault can hit the call with such a number.
nth=$(sed -n 's/.* | nth poll=//p' "$work/trace" | tail -n 1)
printf 'cmapsim: 1\nfaults: [{fault: host.poll.errno, errno: EINTR, nth: %s}]\n' "$nth" >"$work/poll.yaml"
run 0 --strict --plan="$work/poll.yaml" -- corosync-cmapctl -g totem.version

test_case 'the keys at the end are a plan'
run 0 --dump-keys -- corosync-cmapctl -s test.a str there
prints '  - {key: test.a, value: string:"there"}'
cp "$work/out" "$work/keys.yaml"
run 0 --plan="$work/keys.yaml" -- corosync-cmapctl -g test.a
prints_just 'test.a (str) = there'
ends 2 sh -c '"$0" run --dump-keys -- true >/dev/full' "$cmapsim"

test_case 'a crash has a call stack'
run 1 --trace="$work/trace" -- $sampler crash
says 'cmapsim: crash SIGSEGV after '
says 'in Read at sampler.cc:'
says 'in main at sampler.cc:'
[[ $err != *preload* ]] || fail "$last" "$err"
grep -Eq ' \| frame 0x[0-9a-f]+ sampler$' "$work/trace" || fail "$last" "the trace has no frames" "$(tail -n 5 "$work/trace")"
run 139 --pass-status -- $sampler crash

test_case 'a program that starts processes without end reaches a bound'
run 1 -- $sampler forks
says 'cmapsim: limit processes after '
says "more than 512 processes or threads"

test_case 'if a program cannot run, the message has the reason'
printf '#!/no/such/interpreter\n' >"$work/script"
cp /usr/bin/env "$work/foreign"
printf '\xb7' | dd of="$work/foreign" bs=1 seek=18 conv=notrunc status=none
chmod +x "$work/script" "$work/foreign"
run 2 -- "$work/script"
says 'is a script whose interpreter /no/such/interpreter is missing'
run 2 -- "$work/foreign"
says 'is built for AArch64'

test_case 'messages suggest the nearest word'
run 2 --servce -- true
says 'unknown option "--servce"'
run 2 corosync-cmapctl -g test.a
says 'put the program and its options after --, as in run -- corosync-cmapctl -g'
run 2 --until=106751d -- true
says 'is too long; expected at most'
for wrong in 'fault: service.kill, nth: 1' 'fault: service.reply.error, nth: 1, error: TRY_AGAIN'; do
  printf 'cmapsim: 1\nfaults: [{%s}]\n' "$wrong" >"$work/wrong.yaml"
  run 2 --plan="$work/wrong.yaml" -- true
  [[ $err == *'did you mean "service.process.kill"?'* || $err == *'did you mean "CS_ERR_TRY_AGAIN"?'* ]] ||
    fail "$last" "no suggestion" "$err"
done

test_case 'the command never overwrites its input'
cp $plans/tracking-over-days.yaml "$work/kept.yaml"
run 2 --plan="$work/kept.yaml" --trace="$work/../${work##*/}/kept.yaml" -- true
says "--trace="
says 'is also an input of this command'
run 2 --trace=/none/x -- true
says '--trace=/none/x: cannot be written'

finish
