#!/usr/bin/env bash
# The user's invariants and programs, in a run and in a search.
# shellcheck disable=SC2016 # what the nodes' shells expand
set -uo pipefail

# shellcheck source=tools/tests/cluster/cluster_testing.sh
source tools/tests/cluster/cluster_testing.sh

test_case 'each oracle is a finding of its own, with its last words'
oracles='oracles: [{name: agree, run: "echo first; echo values differ; false"}, test -e /run/none, "true"]'
pair 1 "$oracles"
in_order 'command.expected/oracle/agree: ' 'values differ' '> first' 'command.expected/oracle/2: '
pair 0 "$oracles"$'\nallow: command.expected/oracle'
pair 1 "$oracles"$'\nallow: command.expected/oracle/agree' --clause=command.expected/oracle
for glob in command.expected/oracle command.expected/oracel/agree '*/oracle/agree'; do
  pair 2 'until: 1s' --clause="$glob"
  says 'the plan has no such oracle'
done
call 2 fuzz --cluster --clause=command.expected/oracle

test_case 'only corosync, or only one program, is killed, and start brings it back'
programs='programs: ["echo one >>/run/starts; sleep 1000", "echo two >>/run/starts; sleep 1001 & wait"]'
pair 0 "$programs
steps:
  - {after: 1s, kill_program: 2, on: a}
  - {after: 2s, run: 'echo \"has \$(cat /proc/[0-9]*/cmdline | grep -ao 100[01] | sort -u | wc -l)\"', prints: has 1}
  - {after: 3s, start: a}
  - {after: 4s, run: echo \$(cat /run/starts), prints: one two two}
  - {after: 5s, kill_corosync: a}
  - {start: a}
  - {after: 9s, run: corosync-quorumtool -s, prints: 'Nodes:            2'}"
prints 'a corosync is killed by SIGKILL'
# A program that outlives its corosync gets no second copy, and starts again when it has ended.
for step in stop kill_corosync; do
  pair 0 "programs: 'echo start >>/run/starts; sleep 8'
steps:
  - {after: 1s, $step: a}
  - {after: 2s, start: a}
  - {after: 7s, run: 'echo has \$(wc -l </run/starts)', prints: has 1}
  - {after: 30s, run: 'echo has \$(wc -l </run/starts)', prints: has 2}"
done

test_case "a search keeps the plan, injects what is asked for, and opens the user's program"
printf '%s\n' 'cmapsim: 1' 'nodes: [a, b, c]' "$quick" 'talk: none' 'until: 100s' 'once: /run/leader' \
  'programs: "sleep 90; touch /run/leader; sleep 1000"' 'steps: [{run: "true"}]' >"$work/plan.yaml"
fuzz=(fuzz --cluster --runs=1 --findings="$work/found" "$work/plan.yaml")
call 1 "${fuzz[@]}" --faults='kill_c*' --shrink-runs=0
prints ',program=1'
kinds=$(sed -n '/^steps:/,$p' "$work"/found/*/resource.once.yaml | grep -o '[a-z_]*: [abc[]' | cut -d: -f1 |
  grep -vx 'start\|heal\|on\|at' | sort -u)
[[ $kinds == kill_corosync ]] || fail "$last" "injects $kinds"
rm -r "$work/found"
call 1 "${fuzz[@]}" --faults=cut,kill_program
small=$(grep -v '^#' "$work"/found/*/resource.once.yaml)
[[ $small == *'b, c'*'token_coefficient'*'run: true'*'until: 100s' && $small != *cut:* ]] ||
  fail "$last" 'the shrunk plan is not the one of the user' "$small"
call 2 "${fuzz[@]}" --faults=cutt
says 'no kind of fault matches "cutt"; did you mean "cut"?'
call 2 "${fuzz[@]}" --faults=earthquake
says 'no kind of fault matches "earthquake"; expected one of '
call 2 "${fuzz[@]}" --faults=rejoin
says 'none of the selected faults can be injected into this plan'

finish
