#!/usr/bin/env bash
# Tests that `run` and `sweep` show each thread of a program that is in a deadlock, hangs or spins.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
source=fixtures/programs/others/stuck.c
gcc -g -pthread -o "$work/stuck" $source -lcmap || exit 1

at() { echo "at stuck.c:$(grep -n "/\* $1 \*/" $source | cut -d: -f1)"; }
shows_deadlock() {
  in_order 'thread 0 is waiting in pthread_mutex_lock for a mutex that thread 1 holds' \
    "in lock_forwards $(at forwards)" 'in main at stuck.c' \
    'thread 1 is waiting in pthread_mutex_lock for a mutex that thread 0 holds' "in lock_backwards $(at backwards)"
}
shows_busy() {
  in_order 'thread 0 is waiting in pthread_join for thread 1 to exit' "in join $(at joins)" 'thread 1 is running' "$(at "$1")"
}

test_case 'run'
expect 1 'deadlock pthread_mutex_lock' "$cmapsim" run --until=1h --trace="$work/trace" -- "$work/stuck" locks
shows_deadlock
! grep -E '0x|stuck\.c' "$work/trace" || fail "$last" 'expected no place in the trace'
expect 1 'limit cpu-time' "$cmapsim" run --cpu-limit=100ms -- "$work/stuck" computes
shows_busy computes
expect 1 'livelock calls' "$cmapsim" run --call-limit=5000 -- "$work/stuck" calls
shows_busy calls
expect 1 'limit output' "$cmapsim" run --output-limit=1KiB -- yes
prints 'thread 0 is running'

test_case 'the threads of a child'
expect 1 'thread 0 is waiting in wait4' "$cmapsim" run -- sh -c "'$work/stuck' locks; exit"
in_order '(stuck) is waiting in pthread_mutex_lock for a mutex that thread' "$(at forwards)" "$(at backwards)"

test_case 'a daemon that waits until --until is not stuck'
run 0 --until=1h -- "$work/stuck" idles
[[ $err != *thread* ]] || fail "$last" 'expected no stacks' "$err"

test_case 'sweep'
search 1 'finding: waits for ever' sweep --jobs=1 --faults='service.reply.error CS_ERR_NO_MEMORY' -- "$work/stuck" after-error
shows_deadlock
expect 0 'What each thread is doing:' cat "$work"/findings/*/*/finding.txt
shows_deadlock
expect 2 'fails even without faults: it ends with "livelock' "$cmapsim" sweep --jobs=1 --output="$work/findings" -- "$work/stuck" calls
shows_busy calls

finish
