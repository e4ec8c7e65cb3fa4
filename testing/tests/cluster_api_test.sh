#!/usr/bin/env bash
# Tests partitions, peers and the other libraries beside real daemons: in tests, `run` and `sweep`.
set -uo pipefail
# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
needs_corosync
real=("$cmapsim" run --corosync --)
source=testing/tests/reads_messages.c

test_case 'the tests in C++'
export RC_PARAMS='seed=1 max_success=4'
expect 0 PASSED "${real[@]}" testing/cluster_api_tests --gtest_filter='-*.ShrinkTo*'

test_case 'an ordinary user'
as_user=()
((EUID != 0)) || as_user=(unshare --map-user=7 --map-group=7)
expect 0 PASSED "${as_user[@]}" "${real[@]}" testing/cluster_api_tests --gtest_filter='Daemon.IsRoot'

test_case 'a test has the same trace each time'
for directory in "$work/one" "$work/two"; do
  mkdir "$directory"
  CMAPSIM_TRACE=$directory expect 0 PASSED "${real[@]}" testing/cluster_api_tests --gtest_filter='*.SplitsAndMerges'
done
ends 0 cmp "$work"/one/*.trace "$work"/two/*.trace

test_case 'the same tests with the simulated corosync'
RC_PARAMS='seed=1 max_success=100' expect 0 PASSED testing/cluster_api_tests --gtest_filter='-Blocked.Ends*'

test_case 'pytest'
python=python3
python3 -c 'import pytest' 2>/dev/null || python=/usr/bin/python3
PYTHONPATH=$PWD/testing/bindings PYTHONDONTWRITEBYTECODE=1 expect 0 '3 passed' \
  "$cmapsim" run --corosync --env=CMAPSIM_TESTS=1 -- \
  "$python" -m pytest -p pytest_cmapsim -p no:cacheprovider testing/tests/cluster_api.py

test_case "AddressSanitizer finds a read behind a peer's message"
ends 0 gcc -g -fsanitize=address -DAS_TEST -Itesting/include -o "$work/test" $source testing/libcmapsim_test.a -lcpg
expect 1 heap-buffer-overflow "${real[@]}" "$work/test" 2
EMPTY=1 expect 1 heap-buffer-overflow "${real[@]}" "$work/test" 2
expect 0 'node 1 says vote, then 0' "${real[@]}" "$work/test" 1

test_case 'a plan for a program'
ends 0 gcc -g -Itesting/include -o "$work/program" $source -lcpg
write_plan 'cluster: {nodes: 2, local_node: 2}
steps:
  - {op: join_group, node: 1, cpg_group: g}
  - {op: say, after: 1s, message: vote}'
plan=--plan=$work/plan.yaml
expect 0 'node 1 says vote' "$cmapsim" run --corosync "$plan" -- "$work/program"
expect 0 'node 1 says vote' "$cmapsim" run "$plan" -- "$work/program"
expect 2 'only with a program' "$cmapsim" replay "$work/plan.yaml"
echo 'totem {
  version: 2
}' >"$work/one.conf"
expect 2 'remove one' "$cmapsim" run --corosync --config="$work/one.conf" "$plan" -- "$work/program"
search 1 'injected into cpg_join, which returns CS_ERR_...' sweep "$plan" \
  --faults='service.reply.error*' -- "$work/program"

test_case 'a failed cpg_finalize leaves no connection open'
write_plan 'faults:
  - {fault: service.process.kill, nth: 2}
steps:
  - {op: join_group, node: 1, cpg_group: g}
  - {op: say, after: 1s, message: vote}'
expect 0 'node 1 says vote' "$cmapsim" run --strict --corosync "$plan" -- "$work/program"
finish
