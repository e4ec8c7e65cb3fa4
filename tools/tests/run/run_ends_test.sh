#!/usr/bin/env bash
# Tests how runs of programs end. A run ends with its process, readings of a clock move time, and a
# program that never ends reaches a bound.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh

ends=fixtures/programs/ends
clocks=fixtures/programs/clocks

test_case 'every way in which a process can end: the output is the same as without cmapsim'

modes=$("$ends")
(($(wc -l <<<"$modes") >= 23)) || fail "$ends" "has too few modes:" "$modes"
for mode in $modes; do
  [[ $mode == deadlock ]] && continue
  "$ends" "$mode" >"$work/native" 2>/dev/null
  native=$?
  case $native in
    134) ending='crash SIGABRT' ;;
    139) ending='crash SIGSEGV' ;;
    *) ending="exit $native" ;;
  esac
  run $((native == 0 ? 0 : 1)) --trace="$work/trace" -- $ends "$mode"
  cmp -s "$work/native" "$work/out" ||
    fail "$last" "differs from a run without cmapsim" "$(diff "$work/native" "$work/out")"
  says "cmapsim: $ending after "
  [[ $(tail -n 1 "$work/trace") == *" = $ending" ]] || fail "$last" "the trace ends with" "$(tail -n 1 "$work/trace")"
done

# After main returns, time is still virtual, and the trace and the last line show what happens.
for mode in sleep threads late-handler library-on-exit quick; do
  run "$([[ $mode == quick ]] && echo 1 || echo 0)" --trace="$work/trace" -- $ends "$mode"
  grep -Eq ' \| (clock_)?nanosleep ' "$work/trace" || fail "$last" "it slept for real"
done
run 1 -- $ends deadlock
says 'cmapsim: deadlock poll'
says 'in an exit handler or destructor; the program is blocked'
run 1 -- $ends crash
says 'in an exit handler or destructor'
run 1 -- $ends status
says 'cmapsim: exit 7 after '
says 'in an exit handler or destructor'
run 1 -- $ends return
[[ $err != *'in an exit handler'* ]] || fail "$last" "$err"
# Faults are injected there too.
printf 'cmapsim: 1\nfaults: [{fault: host.pthread_create.errno, errno: EAGAIN, nth: 1}]\n' >"$work/fault.yaml"
run 0 --plan="$work/fault.yaml" -- $ends threads
prints 'no thread'

# A destructor uses and closes a connection. The line `| left` is counted after that.
run 0 --trace="$work/trace" -- fixtures/programs/uses_cmap_last
prints_just $'set 1\ndestructor: get 1, value 7\ndestructor: finalize 1'
grep -q ' | left fds=0 \(maps=0 files=0 .* \)\?connections=0$' "$work/trace" || fail "$last" "$(grep ' | left ' "$work/trace")"
printf 'cmapsim: 1\nfaults: [{fault: service.reply.error, nth: 2, error: CS_ERR_LIBRARY}]\n' >"$work/fault.yaml"
run 0 --plan="$work/fault.yaml" -- fixtures/programs/uses_cmap_last
prints 'destructor: get 2'

test_case 'time moves while a program works'

run 0 -- $clocks differ
prints_just '1000 2000 2000 2000 3000 1 1'
run 0 -- $clocks timer
prints_just 'timer, polls: 1'
for mode in busy busy-hour; do
  run 0 --trace="$work/trace" -- $clocks $mode
  ((out <= 10)) || fail "$last" "it ended $out thousandths too late"
  (($(wc -l <"$work/trace") < 200000)) || fail "$last" "it took $(wc -l <"$work/trace") calls"
done
run 0 -- $clocks busy-polling
prints_just over
run 0 -- $clocks busy-processor
prints_just over
run 0 -- $clocks busy-task
prints_just '1001 ms'
run 0 -- $clocks busy-signal
prints_just '2000 ms'
run 1 --call-limit=300000 --trace="$work/trace" -- $clocks endless
says 'cmapsim: livelock calls after '
says 'made more than 300000 interposed calls without waiting; --call-limit=N'
(($(wc -l <"$work/trace") < 260000)) || fail "$last" "the trace has each call"

# The plan's `clock` changes that.
write_plan 'clock: {reading: 5us}'
run 0 --plan="$work/plan.yaml" -- $clocks differ
prints_just '5000 10000 10000 10000 15000 1 1'
write_plan 'clock: {reading: 0}'
run 0 --plan="$work/plan.yaml" -- $clocks differ
prints_just '0 0 0 0 0 1 1'
write_plan 'clock: {reading: 2s}'
run 2 --plan="$work/plan.yaml" -- true
says 'plan.yaml:2:18: invalid value "2s"; expected a duration of at most 1s'
write_plan 'clock: {readings: 1ns}'
run 2 --plan="$work/plan.yaml" -- true
says 'did you mean "reading"?'

# In a plan with steps of a client, only `clock` makes readings move time.
printf 'cmapsim: 1\nclock: {reading: 1ms}\nsteps:\n  - {op: initialize}\n  - {op: get, key: totem.token, buffer: 4}\n  - {op: finalize}\n' \
  >"$work/client.yaml"
"$cmapsim" replay "$work/client.yaml" >"$work/first" || fail "replay with a clock" "exit status $?"
"$cmapsim" replay "$work/client.yaml" >"$work/second"
cmp -s "$work/first" "$work/second" || fail "replay with a clock" "two runs differ"
grep -Eq '^[1-9][0-9]* = finished$' "$work/first" || fail "replay with a clock" "time stood still" "$(<"$work/first")"
sed -i '/^clock/d' "$work/client.yaml"
"$cmapsim" replay "$work/client.yaml" >"$work/first"
grep -q '^0 = finished$' "$work/first" || fail "replay without a clock" "time moved" "$(<"$work/first")"

test_case 'bounds'

run 1 -- $clocks heartbeat
says 'cmapsim: stall poll'
run 0 --until=2h --trace="$work/trace" -- $clocks heartbeat
says 'cmapsim: until after 2h of virtual time'
says 'was still running at --until=2h'
[[ $(tail -n 1 "$work/trace") == '7200000000000 = until' ]] || fail "$last" "$(tail -n 1 "$work/trace")"
run 0 --until=60d -- $clocks heartbeat
says 'cmapsim: until after 60d'
# A program that ends exactly at the bound has its own ending. Debian 13's sleep(1) takes a
# nanosecond longer than it is asked to.
run 0 --trace="$work/trace" -- sleep 3600
run 0 --until="$(sed -n '$s/ .*//p' "$work/trace")ns" -- sleep 3600
says 'cmapsim: exit 0 after 1h'
run 0 --until=3599s -- sleep 3600
says 'cmapsim: until after 3599s'

# A daemon that waits for others is idle. Without --until nobody ends its wait.
write_plan 'steps: []'
for bound in '' --until=1h; do
  run $((${#bound} == 0)) $bound --plan="$work/plan.yaml" -- corosync-cmapctl -t test.a
  says "cmapsim: $([[ $bound ]] && echo until after 1h || echo deadlock poll)"
  run 1 $bound -- $clocks locked
  says 'cmapsim: deadlock pthread_mutex_lock'
done

# This client has a periodic timer, and the service answers it. It is never idle, but its run must
# end.
client=fixtures/programs/reconnecting
run 0 --until=2h -- $client
prints_just connected
says 'was still running at --until=2h'
write_plan $'horizon: 2h\nsteps:\n  - {op: set, by: peer, after: 1h, key: app.a, value: uint8:1}'
run 1 --plan="$work/plan.yaml" --trace="$work/first" -- $client
prints_just $'connected\nchanged app.a'
says 'cmapsim: until after 2h of virtual time'
says "the plan's horizon of 2h"
run 1 --plan="$work/plan.yaml" --trace="$work/second" -- $client
cmp -s "$work/first" "$work/second" || fail "$last" "two runs differ"
write_plan 'horizon: 1h'
run 1 --plan="$work/plan.yaml" -- $client
says "the plan's horizon of 1h"

# The trace is full.
run 2 --until=3000d --trace="$work/trace" -- $clocks ticks
says 'cmapsim: limit trace after '
says 'the trace reached its limit of 64 MiB'
[[ $(tail -n 1 "$work/trace") == *' = limit trace' ]] || fail "$last" "$(tail -n 1 "$work/trace")"
rm "$work/trace"

# The run takes too much real time.
run 2 --real-limit=200ms -- $clocks ticks
says 'cmapsim: limit real-time after '
says 'took more than 200ms of real time'

# It computes for too long.
run 1 --cpu-limit=200ms -- $clocks compute
says 'cmapsim: limit cpu-time after 0 of virtual time'
says 'used more than 200ms of CPU time without making an interposed call; --cpu-limit=DURATION'

# The program writes too much, or a child does.
run 1 --output-limit=4MiB -- $clocks prints
says 'cmapsim: limit output after '
says 'wrote more than 4 MiB; --output-limit=SIZE'
run 1 --output-limit=4MiB -- $clocks prints-by-child
says 'cmapsim: limit output after '
# Copies count too, and end right behind the limit.
head -c 100000 /dev/zero >"$work/big"
run 1 --output-limit=1KiB -- cp --sparse=never "$work/big" "$work/copy"
says 'cmapsim: limit output after '
for way in 'copy_file_range(big, to, 9999)' 'sendfile(to, big, 0, 9999)' 'pwrite(to, bytes(1025), 0)' \
  'splice(big, os.pipe()[1], 9999)'; do
  run 1 --output-limit=1KiB -- python3 -IS -c "import os
big, to = os.open('$work/big', os.O_RDONLY), os.open('$work/copy', os.O_WRONLY | os.O_TRUNC)
os.$way"
  says 'cmapsim: limit output after '
  (($(stat -c %s "$work/copy") <= 1025)) || fail "$last" 'the copy goes on behind the limit'
done
run 0 --output-limit=98KiB -- cp "$work/big" "$work/copy"
same_files 'the copy differs' "$work/big" "$work/copy"

test_case 'wrong use'
run 2 --until=2x -- true
says '--until: "2x" is not a duration'
run 2 --until=0 -- true
says '--until: the duration must be greater than 0'
run 2 --cpu-limit=2 -- true
says '--cpu-limit: "2" has no unit'
run 2 --real-limit=soon -- true
says '--real-limit: "soon" is not a duration'
run 2 --output-limit=1TB -- true
says '--output-limit: "1TB" is not a size'

finish
