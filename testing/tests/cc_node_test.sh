#!/usr/bin/env bash
# A program of cmapsim-cc on its node: its user, its statistics, the faults that a search injects,
# and the first keys in the plan of a finding.
set -uo pipefail
# shellcheck source=testing/tests/cc_testing.sh
source testing/tests/cc_testing.sh
cd "$work" || exit 1

program=(-Wall -Wextra -Werror "$from/on_node.c" -lcmap)
gcc -o plain "${program[@]}" && cmapsim-cc -o fuzzer "${program[@]}" || exit 1
: >empty
export ASAN_OPTIONS=symbolize=0 # no stack is needed

test_case 'the program runs as root'
as_user=()
((EUID != 0)) || as_user=(unshare --map-user=7 --map-group=7)
ends 77 "${as_user[@]}" ./fuzzer empty -- root
says 'running as root'
ends 77 "${as_user[@]}" ./fuzzer empty -- user

test_case 'CMAPSIM_FUZZ_FAULTS chooses the kinds of faults'
fuzz 1 fuzzer 3000 -- careless
says 'CMAPSIM_FUZZ_FAULTS=delays,errors to search without allocation failures'
CMAPSIM_FUZZ_FAULTS=delays,errors ends 1 ./fuzzer crash -- careless
says "a replay ignores CMAPSIM_FUZZ_FAULTS"
tail -c +11 crash >without-header
CMAPSIM_FUZZ_FAULTS=delays,errors ends 0 ./fuzzer without-header -- careless
CMAPSIM_FUZZ_FAULTS=allocations ends 1 ./fuzzer without-header -- careless
mkdir corpus && cp crash corpus
CMAPSIM_FUZZ_FAULTS=delays,errors fuzz 0 fuzzer 50 corpus -- careless
CMAPSIM_FUZZ_FAULTS=delay fuzz 2 fuzzer 200
says 'unknown fault kind "delay"; expected "none" or a subset of delays,signals,errors,allocations,messages'
export CMAPSIM_FUZZ_FAULTS=none
fuzz 0 fuzzer 200
says 'and 0 had a fault injected'

test_case 'the plan of each finding repeats it without the fuzzer'
for scene in link peer nameless; do
  fuzz 77 fuzzer 20000 -- "$scene"
  take_plan
  [[ $err != *internal_configuration* ]] || fail "$last" 'the plan has the whole map' "$err"
  run 1 --plan=plan.yaml -- ./plain "$scene"
  says SIGABRT
done

test_case 'a key that cannot be removed gets a note'
idle="totem.tokn in \`removed_keys\` had no effect"
write_plan 'removed_keys: [totem.cluster_name, runtime.force_gather, totem.tokn]'
CMAPSIM_FUZZ_PLAN=plan.yaml ends 77 ./fuzzer empty -- nameless
says "$idle"
run 1 --plan=plan.yaml -- ./plain nameless
says "$idle"
run 0 --corosync --plan=plan.yaml -- corosync-cmapctl runtime.force runtime.blackbox.dump_state
prints_just 'runtime.blackbox.dump_state (str) = no'
says 'corosync refused to remove the initial key totem.cluster_name: CS_ERR_ACCESS'

finish
