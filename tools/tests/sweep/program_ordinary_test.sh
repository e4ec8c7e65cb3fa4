#!/usr/bin/env bash
# Tests that sweeps and fuzzing reach the defects of an ordinary watcher, however it is built.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh

source=fixtures/programs/others/level_watcher.c
watcher=$work/watcher
ends 0 cc -g $source -lcmap -o "$watcher"
write_plan 'added_keys: [{key: app.level, value: uint32:1}, {key: app.limit, value: uint32:8}]'
plan=(--jobs=1 --plan="$work/plan.yaml")

test_case "a failure at the sweep's own change is judged; one under the user's plan is not"
search 1 'finding: crash' sweep "${plan[@]}" --faults='peer set uint32' -- "$watcher" crashes
prints 'level_watcher.c:'
search 1 'prints a traceback when app.level changes: "KeyError: 0"' \
  sweep "${plan[@]}" --faults='peer set uint32' -- "$watcher" traceback
search 1 'prints a traceback' sweep --again="$work/findings/watcher" -- "$watcher" traceback
search 1 'hangs when app.level changes' sweep "${plan[@]}" --faults='peer set uint32' -- "$watcher" hangs
search 0 'fails when app.level becomes uint32:0' sweep "${plan[@]}" --faults='peer *' -- "$watcher" refuses
printf 'cmapsim: 1\nsteps: [{op: set, by: peer, key: app.level, value: uint32:0, after: 1s}]\n' >"$work/zero.yaml"
search 2 'fails even without faults: it ends with "crash SIGFPE' sweep --plan="$work/zero.yaml" -- "$watcher" crashes
says cmap_dispatch
search 2 'watcher crashed:' fuzz --plan="$work/zero.yaml" -- sh -c "'$watcher' crashes || exit 1"
says cmap_dispatch
call 1 replay "$work/zero.yaml" -- "$watcher" crashes
call 0 replay --expect=crash "$work/zero.yaml" -- "$watcher" crashes
search 2 'does not support the system call io_uring_setup' sweep "${plan[@]}" -- "$watcher" needs_io_uring

test_case 'a service that is not ready for long, and one that dies after a reply'
for service in --jobs=1 --corosync; do
  search 1 'without a pause' sweep "$service" --faults='* for 30s' -- "$watcher" spins
  search 0 'no finding' sweep "$service" --faults='* for 30s' -- "$watcher"
  search 1 'finding: livelock' sweep "$service" --faults='* after a reply' -- "$watcher" awaits_own_change
done

test_case 'fuzz has the judges of a sweep, and varies the order and the values of changes'
search 1 'keeps running after SIGTERM' fuzz "${plan[@]}" --runs=16 -- "$watcher" ignores_sigterm
search 1 'without a pause' fuzz "${plan[@]}" --runs=256 -- "$watcher" spins
search 1 'SIGABRT' fuzz "${plan[@]}" --runs=1500 -- "$watcher" overflows
search 0 'no finding' fuzz "${plan[@]}" --runs=256 -- "$watcher"

test_case 'nothing can be preloaded into this build, so only the service sees its trackers'
if cc -g -fsanitize=thread $source -lcmap -o "$work/threads" 2>/dev/null; then
  search 1 'finding: crash' sweep "${plan[@]}" --faults='peer set uint32' -- "$work/threads" crashes
else
  echo 'SKIPPED a build with ThreadSanitizer: the compiler has none'
fi

test_case "the runtime of a build for coverage reports libqb's own crash"
if clang -g -fsanitize-coverage=inline-8bit-counters $source -lcmap -o "$work/covered" 2>/dev/null; then
  search 0 'no finding' sweep "${plan[@]}" --faults='host.malloc*' -- "$work/covered"
  UBSAN_OPTIONS=symbolize=0 search 0 'no finding' sweep "${plan[@]}" --faults='host.malloc*' -- "$work/covered"
  search 1 'finding: crash' sweep "${plan[@]}" --faults='peer set uint32' -- "$work/covered" crashes
else
  echo 'SKIPPED a build for coverage: there is no clang; install the package clang'
fi

finish
