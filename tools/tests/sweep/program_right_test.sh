#!/usr/bin/env bash
# Tests that no correct program is blamed: sweeps of the programs in fixtures/programs/right and of
# the right scripts, and searches with several faults for some programs, have no finding. It runs in
# parts (tools/bazel/parts.bzl).
# shellcheck disable=SC2317 # xargs calls the functions
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
programs=fixtures/programs/right

# blames NAME COMMAND...: prints what is wrong.
blames() {
  local name=$1 plan=() out status
  shift
  [[ ! -e $programs/$name.yaml ]] || plan=("--plan=$programs/$name.yaml")
  out=$("$cmapsim" "$@" --output="$work/findings" "${plan[@]}" -- "$programs/$name" 2>&1 </dev/null)
  status=$?
  [[ $status == 0 && $out == *'no finding'* ]] ||
    printf '%s of %s: exit status %s\n%s\n' "$1" "$name" "$status" "$out"
}
# judge NAME [fuzz]
judge() {
  blames "$1" sweep
  [[ -z ${2-} ]] || blames "$1" fuzz --runs=64
}
export -f blames judge
export cmapsim work programs

test_case 'right programs'
# The first part has these programs. The other parts share the rest.
first='@(deadman|inventory|minutely|settle|tokencache)'
fuzzed='@(check_members|hosts|inventory|keeps_lead|keywatch|settings|tally|vipagent)'
names=0
# shellcheck disable=SC2053 # the two are patterns
for program in "$programs"/*; do
  name=${program##*/}
  [[ $name != *.* && -x $program ]] || continue
  part=$((1 + names++ % (GTEST_TOTAL_SHARDS - 1)))
  [[ $name != $first ]] || part=0
  ((part == GTEST_SHARD_INDEX)) || continue
  [[ $name == $fuzzed ]] && echo "$name fuzz" || echo "$name"
done >"$work/names"
xargs -L1 -P "$(nproc)" bash -c 'judge "$@"' judge <"$work/names" >"$work/blamed"
[[ ! -s $work/blamed ]] || fail 'correct programs are blamed' "$(<"$work/blamed")"
((names >= 37)) || fail 'correct programs' "there are only $names"

test_case 'right scripts'
# The parts share the faults of each right script.
scripts=fixtures/programs/scripts
for script in fence_agent.sh set_property.sh exporter.py token_timeout.py; do
  search 0 'no finding' sweep --plan=$scripts/cluster.yaml \
    --shard=$((GTEST_SHARD_INDEX + 1))/"$GTEST_TOTAL_SHARDS" -- "$scripts/$script"
  prints ': complete'
  prints 'only service faults are injected into the corosync tools'
done

finish
