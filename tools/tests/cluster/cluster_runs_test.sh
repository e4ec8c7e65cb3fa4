#!/usr/bin/env bash
# The runs of `cluster --runs` differ as real clusters do, and the printed command repeats one.
# shellcheck disable=SC2016 # what the nodes' shells expand
set -uo pipefail

# shellcheck source=tools/tests/cluster/cluster_testing.sh
source tools/tests/cluster/cluster_testing.sh
runs=(--findings="$work/findings" --jobs=1)
repeats_it() {
  local story=$out
  ends 1 bash -c "$(sed -n 's/^replay: cmapsim/"$0"/p' <<<"$err")" "$cmapsim"
  prints_just "$story"
}

test_case 'the first run is the plan as it is written, in which alpha is the DC'
with_cib 1 "$PWD/fixtures/clusters/pacemaker/fence-delay.xml" \
  'steps: [{run: crmadmin --dc_lookup, on: alpha, prints: alpha}]' --runs=2 "${runs[@]}"
says 'found in run 2'
prints 'beta'
repeats_it

test_case 'pacemaker elects the node with most processor time'
# A restarted one has no more than others.
pair 0 'first: b
steps: [{run: bash -c times, on: b, prints: 0m0.100s}, {stop: b}, {after: 1s, start: b},
  {after: 1s, run: bash -c times | head -1, on: b, prints: 0m0.000s 0m0.000s}]'

test_case 'a program that begins with the cluster has other random numbers, and another date'
for source in 'od -An -N8 -tx8 /dev/urandom' 'date +%s'; do
  plan="programs: ['$source >/run/number']"$'\n''steps: [{after: 1s, on: a, run: "echo n$(cat /run/number)n"'
  pair 0 "$plan}]"
  pair 1 "$plan, prints: '$(grep -o 'n[ 0-9a-f]\{9,\}n' <<<"$out")'}]" --runs=2 "${runs[@]}"
  says 'found in run 2'
done

test_case 'a shard of the runs has its JSON and its trace'
pair 0 'steps: [{after: 1s, cut: a}]' --runs=4 --shard=2/2 --format=json "${runs[@]}" \
  --trace="$work/last.trace"
says_last 'nothing found in 2 runs'
prints '"cases": 2'
grep -q ' step 0 1 : cut' "$work/last.trace" || fail "$last" 'has written no trace'

finish
