#!/usr/bin/env bash
# A program that uses only CPG becomes a fuzzer. Inputs choose its role, and the plan of a finding
# reproduces the failure in an ordinary build.
set -uo pipefail
# shellcheck source=testing/tests/cc_testing.sh
source testing/tests/cc_testing.sh
cd "$work" || exit 1

program=(-Wall -Werror "$from/coordinator.c" -lcpg)
gcc -o plain "${program[@]}" && cmapsim-cc -o fuzzer "${program[@]}" &&
  cmapsim-cc -o checked -DWITH_SETTLED "${program[@]}" || exit 1
export ASAN_OPTIONS=symbolize=0 # no stack is needed

test_case 'a program that checks the sender of each message has no finding'
fuzz 0 fuzzer 2000
says 'of 2000 inputs'

# reproduces STATUS DEFECT SIGNAL
reproduces() {
  test_case "the search finds the defect $2, and its plan reproduces it"
  fuzz "$1" fuzzer 20000 -verbosity=0 -- "$2"
  take_plan
  call 1 run --plan=plan.yaml -- ./plain "$2"
  says "$3"
}
reproduces 77 takeover SIGABRT
reproduces 77 signed-id SIGABRT
reproduces 77 large-group SIGABRT
reproduces 77 merge SIGABRT
reproduces 1 snapshot SIGSEGV

test_case "the user's nodelist stays"
write_plan 'added_keys: [{key: nodelist.node.1.nodeid, value: uint32:2}]'
CMAPSIM_FUZZ_PLAN=plan.yaml fuzz 0 fuzzer 500 -- large-group

test_case 'a program that has stopped listening is reported, and a slow one is not'
fuzz 77 fuzzer 20000 -verbosity=0 -- deaf
says 'it did not dispatch the events of its cpg connection'
says 'is waiting in'
ends 77 ./fuzzer crash -- deaf
ends 0 ./fuzzer crash -- slow

test_case 'a whole program can check its state'
fuzz 0 checked 500
says "reached \`settled\`"
fuzz 77 checked 20000 -verbosity=0 -- no-retry
says 'expected: g_has_announced'
says 'function: cpg_mcast_joined'
fuzz 2 checked 200 -- exits
says 'cmapsim_settled was never called'

finish
