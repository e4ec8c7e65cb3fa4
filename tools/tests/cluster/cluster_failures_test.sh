#!/usr/bin/env bash
# Tests the failure table, the search for several failures, and the large example.
set -uo pipefail

# shellcheck source=tools/tests/cluster/cluster_testing.sh
source tools/tests/cluster/cluster_testing.sh

# has_row PATTERN
has_row() { grep -qE "^$1\$" "$work/out" || fail "$last" "expected the row: $1" "$out"; }
# table STATUS PLAN OPTION...: as `pair`.
table() { pair "$1" "$2" --each-failure --findings="$work/rows" "${@:3}"; }

sed -e '/10.0.0.3/,/nodeid: 3/d' "$examples/shop.conf" | tr '\n' '~' | sed 's/    node {~    }~//' | tr '~' '\n' >"$work/plain.conf"
sed 's/provider: corosync_votequorum/&\n    two_node: 1/' "$work/plain.conf" >"$work/two.conf"

test_case 'with a CIB: rows, remedies and the page'

with_cib 0 "$examples/fence-race.xml" 'hosts: [clients]
resources: {vip: {reached_from: clients}}' --each-failure --runs=1 --shard=9/99 --findings="$work/clients" -v
prints 'replay: '
has_row 'alpha loses clients +vip is unreachable on alpha +lasts +down'
prints 'no remedy is known for: alpha loses clients'

# The crash asks for a fencing that no device can do, so the start of this row never comes.
sed 's/id="vip-monitor-10s"/& on-fail="fence"/; s/list" value="alpha"/list" value="other"/' \
  "$examples/fence-race.xml" >"$work/unfenced.xml"
with_cib 1 "$work/unfenced.xml" '' --each-failure --runs=1 --shard=31/99 --findings="$work/unfenced"
has_row 'the next start of vip fails +fencing of alpha fails.*'

with_cib 1 "$examples/fence-race.xml" '' --each-failure --runs=2 --findings="$work/rows" --json="$work/table.json"
has_row 'none +nothing +none +ok'
has_row 'alpha dies +beta fences alpha; vip moves to beta +[0-9.]+ s +ok'
has_row 'beta hangs \(180 s\) +alpha fences beta +none +ok'
has_row 'vip fails +vip comes back on alpha +[0-9.]+ to 10.[0-9] s +ok, 2 of 2'
has_row 'alpha goes to standby and back +vip moves to beta +0.2 s +ok'
has_row 'alpha loses power and IPMI +fencing of alpha fails.* lasts +down'
has_row 'the stop of vip fails +beta fences alpha; vip moves to beta .* ok, 2 of 2'
in_order 'remedy.only-ipmi (' 'it helps' 'worst problem: if alpha is cut off, all nodes are off' \
  'remedy.fence-race (' 'pcs stonith update ipmi-alpha pcmk_delay_base=10s' \
  'crm resource param ipmi-alpha set pcmk_delay_base 10s' 'all nodes off in 0 of 8 runs' \
  'the outage is 10.' 'if alpha dies'
has_row '    stonith_admin --confirm=alpha'
has_row 'the next start of vip fails +vip moves to beta .* ok'
has_row 'the monitor of vip hangs \(31 s\) +vip comes back on alpha .* ok'
has_row 'alpha returns behind a smaller MTU .* unstable.*' # udpu does not find the MTU of a path
has_row '  action needed: see remedy.only-ipmi.*'
has_row 'single points of failure: corosync has only one link; only one fence device for'
has_row '  each node'
[[ $out != *replay:* && $err != *'alpha dies'* ]] || fail "$last" 'tells of a row twice' "$out$err"
(($(grep -c '^fencing.all-off/race' <<<"$out") == 1)) || fail "$last" 'expected one explanation' "$out"
says 'the times shown assume 0.1 s'
says_last 'alpha loses power and IPMI)'
! grep -rl example-secret "$work/rows" "$work/table.json" || fail "$last" 'saves a password'
for name in beta-hangs vip-fails; do
  row=("$work"/rows/*/"$name.yaml")
  call 0 cluster "${row[0]}" --trace="$work/again.trace"
  same_files "differs from the row's trace" "${row[0]%.yaml}.trace" "$work/again.trace"
done
says 'downtime: vip 10.'

call 0 report "$work/table.json" --output="$work/table.html"
if command -v "${CHROMIUM:-chromium-headless-shell}" >/dev/null; then
  TABLE=$work/table.html ends 0 node --test conformance/report/page/table_browser_test.mjs
else
  echo 'SKIPPED the page in a browser: there is no chromium-headless-shell; run tools/setup browser'
fi

test_case 'without a CIB'

call 0 cluster "$work/plain.conf" --runs=1 --findings="$work/rows"
has_row 'alpha or beta dies +no quorum +lasts +down'
has_row 'alpha or beta hangs \(180 s\) +no quorum, then quorate: alpha beta +18[0-9.]+ s +ok'
has_row 'alpha or beta shuts down and returns +no quorum, for as long as the failure lasts +lasts +down'
in_order 'remedy.two-nodes' 'pcs quorum device add' 'not tried'
says_last 'only quorum was tested'
call 0 cluster "$examples/shop.conf" --runs=1 --shard=10/99 --findings="$work/rows"
has_row 'alpha loses beta +quorate, but without a working membership.* lasts +down'

# Only the first row, in which a dies.
first=(--shard=1/99 --strict --json="$work/new.json")
table 1 '' "${first[@]}" --junit="$work/strict.xml"
says_last 'no finding in 1 failure; down: 1 (a dies)'
grep -q 'name="a dies"' "$work/strict.xml" || fail "$last" 'JUnit lacks the row'
# The row had no finding, and so no page. A file with that name is the user's.
page=$(jq -r '.[0].rows[1].plan | sub("yaml$"; "html")' "$work/new.json")
echo mine >"$page"
table 1 '' "${first[@]}"
[[ $(<"$page") == mine ]] || fail "$last" "the user's file was changed"
table 0 'allow: "? dies"' "${first[@]}"
has_row 'a dies +no quorum +lasts +down, allowed'
table 2 'allow: a dyes' "${first[@]}"
says 'did you mean "a dies"'
pair 2 '' --margins
says 'add --each-failure'

table 2 '' --margins
says 'has no fencing'
table 0 'watchdog: 6s' --margins --shard=1/99 --clause='quorum.*'
has_row 'the longest pause of a node without fencing: [2-5].[0-9] s; [2-6].[0-9] s leads to fencing'
has_row 'the longest cut without fencing: [1-5].[0-9] s; [1-6].[0-9] s leads to fencing'

test_case 'Proxmox VE'

{
  echo 'nodelist {'
  printf 'node {\nname: pve%s\nnodeid: %s\nquorum_votes: 1\nring0_addr: 10.0.0.%s\n}\n' 1 1 1 2 2 2
  printf '%s\n' '}' 'quorum {' 'provider: corosync_votequorum' '}' \
    'totem {' 'cluster_name: lab' 'config_version: 2' 'secauth: on' 'version: 2' '}'
} >"$work/pve.conf"
proxmox() { call "$1" cluster "$work/pve.conf" --runs=1 --findings="$work/pve" "${@:2}"; }
proxmox 0 --shard=1/99 --junit="$work/pve.xml"
says 'looks like a Proxmox VE cluster'
has_row 'pve1 dies +pve2 is reset by its watchdog.*'
prints 'fencing.all-off with HA'
in_order 'pvecm qdevice setup' 'it helps'
! grep '<failure' "$work/pve.xml" || fail "$last" 'JUnit counts a guess'
PATH=$(dirname "$cmapsim"):$PATH ends 0 sh -c "$(sed -n 's/^  printf/printf/p' <<<"$err") --runs=1 --shard=1/99 --findings=$work/pve"
has_row 'pve1 dies +no quorum +lasts +down'
proxmox 1 --shard=1/99 --strict
proxmox 0 --shard=23/99 --strict
in_order "the switch fails beyond" down 'remedy.second-link' 'it helps'

table 0 '' --shard=1/99 --writable="$work/pve"
says 'cannot use a checkpoint'

test_case 'what is refused'

call 2 cluster "$examples/shop.xml"
says "corosync.conf is missing"
call 2 cluster "$examples/shop.conf" "$examples/fence-race.yaml"
says 'expected either a single plan, or'

if is_long_part; then
  search 1 'fencing.all-off' fuzz --cluster "$work/two.conf" "$examples/fence-race.xml" --runs=4 --shrink-runs=0

  call 1 cluster "$examples/large-cluster.yaml"
  in_order 'kill: node7' '! fencing.healthy' '! fencing.all-off'
fi

finish
