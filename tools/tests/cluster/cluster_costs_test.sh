#!/usr/bin/env bash
# Tests what a cluster costs, in counts that do not depend on the machine's load, and that its
# shortcuts lose no wakeup.
set -uo pipefail

# shellcheck source=tools/tests/cluster/cluster_testing.sh
source tools/tests/cluster/cluster_testing.sh

waiters='python3 tools/tests/cluster/waiters.py'
sleeps=0 faults=0 largest_mib=0
# counted PLAN: sets these three.
counted() {
  write_plan "$1"
  ends 0 python3 tools/tests/cluster/counts.py "$cmapsim" cluster "$work/plan.yaml"
  eval "$out"
}
# below WHAT COUNT BOUND
below() { (($2 < $3)) || fail "$last" "$1: $2, expected fewer than $3"; }
one_node="nodes: 1"$'\n'"$quick"$'\ntalk: none\n'

test_case 'who waits for something else gets no turn'

counted "${one_node}steps: [{run: $waiters crowd 0}]"
alone=$sleeps
counted "${one_node}steps: [{run: $waiters crowd 12}]"
# With a turn for each of the twelve after each answer, it is 24,000 more.
below 'sleeps beside idle processes' "$sleeps" $((alone + 8000))

cluster 0 "${one_node}steps: [{run: $waiters corners}]
until: 30s"
for corner in two_threads two_processes same_number signal_descriptor; do
  prints "$corner: after 1"
done

test_case 'large zeroed buffers are not written'

# connections OPTIONS: libqb clears three rings of 256 pages for each.
connections() {
  counted "${one_node}steps: [{run: 'for i in \$(seq 20); do corosync-cmapctl $1; done'}]"
}
connections '-h'
without=$faults
connections '-g totem.version'
below 'page faults of a connection' $(((faults - without) / 20)) 300

# knet clears 2 MiB for each other node, at first and again when a link comes up.
counted $'nodes: 2\ntalk: none'
of_two=$largest_mib
counted $'nodes: 8\ntalk: none'
below 'MiB of a daemon with six more peers' $((largest_mib - of_two)) 6

test_case 'sets of more than 32 nodes'

cluster 0 "nodes: [a]
hosts: [$(printf 'h%s, ' {1..62})z]
$quick
talk: none
steps: [{cut: z}, {run: hostname, on: [h40, z]}]"
in_order 'cut: z' 'h40 | h40' 'z | z'

finish
