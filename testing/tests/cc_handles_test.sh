#!/usr/bin/env bash
# Tests the wrapper of library calls under `run`, in a sweep and in a fuzzer: what reports say about
# handles, and jumps out of a call. engines_test.cc does the same for unit tests and properties.
set -uo pipefail
# shellcheck source=testing/tests/cc_testing.sh
source testing/tests/cc_testing.sh
gcc -g -o "$work/plain" "$from/handles.c" -lcmap -lqb || exit 1
cmapsim-cc -o "$work/fuzzer" "$from/handles.c" -lcmap -lqb || exit 1
export ASAN_OPTIONS=symbolize=0
place_of() { echo "handles.c:$(grep -n "$1" "$from/handles.c" | cut -d : -f 1)"; }

test_case 'a report names the call that has opened a leaked connection'
run 0 -- "$work/plain" forgets
says "opened by cmap_initialize_map, called from connect_or_exit at $(place_of cmap_initialize_map)"
search 1 'finding: left open' sweep --faults='service.reply.error*' -- "$work/plain" reconnects
prints "connection h1 was opened by cmap_initialize_map in connect_or_exit at $(place_of cmap_initialize_map)"

test_case 'a connection that a signal handler finalizes during a call is no leak'
run 0 --strict --trace="$work/trace" -- "$work/plain" finalizes-in-handler

test_case 'the report of a failure mentions a closed handle, which alone is no failure'
run 0 --strict -- "$work/plain" finalizes-twice
[[ $err != *closed* ]] || fail "$last" 'expected no remark' "$err"
run 1 -- "$work/plain" checks-second-finalize
says "had already closed was passed to cmap_finalize, called from main at $(place_of checks-second)"
fuzz 0 fuzzer 200 -- finalizes-twice
fuzz 77 fuzzer 20 -- checks-second-finalize
says 'cmap_finalize, used connection h1, which cmap_finalize had already closed'

test_case 'after a jump out of a call, later calls have their faults'
write_plan 'faults: [{fault: libcmap.call.error, function: cmap_get, error: CS_ERR_BUSY, nth: 1}]'
run 0 --plan="$work/plan.yaml" --trace="$work/trace" -- "$work/plain" jumps
expect 0 'CS_ERR_BUSY' cat "$work/trace"

test_case "after a jump out of a call, the sanitizer checks libqb's blocks again"
fuzz 1 fuzzer 0 -- jumps-and-uses-freed-memory
says 'heap-use-after-free'

finish
