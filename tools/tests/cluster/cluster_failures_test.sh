#!/usr/bin/env bash
# Tests `cmapsim cluster` without a plan, the search for several failures, and the large example.
set -uo pipefail

# shellcheck source=tools/tests/cluster/cluster_testing.sh
source tools/tests/cluster/cluster_testing.sh
examples=$PWD/fixtures/clusters/pacemaker

# has_row PATTERN
has_row() { grep -qE "^$1\$" "$work/out" || fail "$last" "expected the row: $1" "$out"; }

sed -e '/10.0.0.3/,/nodeid: 3/d' "$examples/shop.conf" | tr '\n' '~' | sed 's/    node {~    }~//' | tr '~' '\n' >"$work/plain.conf"
sed 's/provider: corosync_votequorum/&\n    two_node: 1/' "$work/plain.conf" >"$work/two.conf"

call 1 cluster "$examples/fence-race.xml" "$work/two.conf" --findings="$work/rows"
has_row 'none +nothing +none +ok'
has_row 'alpha dies +beta fences alpha; vip moves to beta +[0-9.]+ s +ok'
has_row 'beta hangs +alpha fences beta +none +ok'
has_row 'vip fails +vip comes back on alpha +[0-9.]+ s +ok'
has_row 'beta is cut off +alpha fences beta; beta fences alpha.* lasts +fencing.all-off'
says_last 'findings in 2 of 7 failures'
row=("$work"/rows/*/beta-hangs.yaml)
call 0 cluster "${row[0]}" --trace="$work/again.trace"
same_files "differs from the row's trace" "${row[0]%.yaml}.trace" "$work/again.trace"

call 0 cluster "$work/plain.conf" --findings="$work/rows"
# A row without a finding loses the page of an earlier run.
for trace in "$work"/rows/*/alpha-dies.trace; do echo old >"${trace%.trace}.html"; done
before=$(grep -lx old "$work"/rows/*/alpha-dies.html | wc -l)
call 0 cluster "$work/plain.conf" --findings="$work/rows"
(($(grep -slx old "$work"/rows/*/alpha-dies.html | wc -l) == before - 1)) || fail "$last" 'an old page stays'
has_row 'alpha dies +no quorum +lasts +down'
has_row 'alpha hangs +no quorum, then quorate: alpha beta +17[0-9.]+ s +ok'
call 0 cluster "$examples/shop.conf" --findings="$work/rows"
has_row 'alpha loses beta +quorate, but without a working membership.* lasts +down'
printf 'totem {\nversion: 2\ninterface {\nmcastaddr: 239.1.1.1\n}\n}\n' >"$work/old.conf"
call 2 cluster "$work/old.conf" "$examples/shop.xml"
says 'old.conf:4: has no nodelist'
call 2 cluster "$examples/shop.xml"
says "corosync.conf is missing"
call 2 cluster "$examples/shop.conf" "$examples/fence-race.yaml"
says 'expected one plan, or a corosync.conf'

search 1 'fencing.all-off' fuzz --cluster "$work/two.conf" "$examples/fence-race.xml" --runs=4 --shrink-runs=0

call 1 cluster "$examples/large-cluster.yaml"
in_order 'kill: node7' '! fencing.healthy' '! fencing.all-off'

finish
