#!/usr/bin/env bash
# Tests `cmapsim cluster` and its searches: real daemons on several nodes, with faults.
# conformance/cluster tests the reader of plans and the judge without daemons.
set -uo pipefail

# shellcheck source=tools/tests/cluster/cluster_testing.sh
source tools/tests/cluster/cluster_testing.sh

test_case 'faults of nodes, over knet: each time the same'

plan='nodes: [alpha, beta, gamma]
corosync: "totem {\ntoken: 1000\ntoken_coefficient: 0\n}"
jitter: 1ms
turns: 1%
keys: [{key: app.size, value: "uint32:7"}]
programs: echo up
oracles: corosync-cmapctl -g totem.max_messages | grep "= 9"
steps:
  - {after: 1s, cut: gamma}
  - {after: 5s, run: corosync-cmapctl -g app.size, on: gamma, prints: = 7}
  - {heal: all}
  - {when: cpg, at: alpha, freeze: alpha, for: 3s}
  - {wait: 5s, kill: beta}
  - {clock: gamma, by: -2d}
  - {run: date -u +%F, on: gamma, prints: 2027-01-13}
  - {reload: "totem {\nmax_messages: 9\n}"}
  - {wait: 3s, start: beta}'
cluster 0 "$plan" --world-log="$work/idle"
in_order 'gamma not quorate: gamma' 'freeze: alpha' 'gamma quorate: beta gamma' \
  'gamma quorate: alpha gamma' 'beta | up' 'beta quorate: alpha beta gamma' 'max_messages (u32) = 9'
says 'longest time without a working membership: '
first=$out
while :; do :; done &
busy=$!
cluster 0 "$plan" --world-log="$work/busy"
kill "$busy"
[[ $out == "$first" ]] || fail "$last" 'differs from the first run' "$(diff <(echo "$first") "$work/out")"
cmp -s "$work/idle" "$work/busy" ||
  fail "$last" 'its calls differ' "$(diff "$work/idle" "$work/busy" | head -n 6)"

test_case 'faults of links: each one parts the nodes'

for fault in 'cut: a, from: b' 'loss: 100%' 'latency: 5s, on: a' 'mtu: 68' 'rate: 1kbit' 'down: b' \
  'pause: b, for: 4s'; do
  cluster 0 "nodes: [a, b]
$quick
talk: none
steps: [{$fault}, {after: 4s, heal: all, optional: true}]"
  in_order 'a not quorate: a' 'heal: all' 'a quorate: a b'
done

test_case 'what is found'

cluster 1 "nodes: 2
$quick
once: /run/r
oracles: 'false'
steps:
  - {run: touch /run/r, on: all}
  - {run: echo '<b>', prints: other}
  - {after: 1s, run: pkill -SEGV -x corosync, on: node2}" --trace="$work/run.trace"
in_order '! command.expected/step' '! resource.once' 'node2 ! daemon.crash/SIGSEGV' \
  'node1 ! command.expected/oracle'
call 0 report "$work/run.trace"
in_order 'corosync crashes with SIGSEGV' 'class="quorate"' 'class="alone"' 'echo &#39;&#60;b&#62;'
call 0 cluster "$work/plan.yaml" --clause='quorum.*'
call 0 cluster "$work/plan.yaml" --bisect=mended
call 125 cluster "$work/plan.yaml" --bisect --corosync="$work"
call 0 shrink --cluster "$work/plan.yaml" --clause=resource.once --runs=3
[[ $out == *'touch /run/r'* && $out != *pkill* ]] || fail "$last" 'expected fewer steps' "$out"

test_case 'searches'

# Its own run passes. One in which b dies again and stays dead does not.
printf '%s\n' 'cmapsim: 1' 'nodes: [a, b]' "$quick" 'talk: none' 'oracles: corosync-quorumtool -s' \
  'steps: [{kill: b}, {start: b}]' >"$work/swept.yaml"
call 1 sweep --cluster "$work/swept.yaml" --shard=2/12 --shrink-runs=2 --output="$work/it's found"
replay=${out#*replay: cmapsim }
eval "call 1 ${replay%%$'\n\n'*}"
prints '! command.expected/oracle'
call 2 sweep "$work/swept.yaml"
says "is a cluster plan; use"

sed "s/^steps: .*/steps: [{run: 'false', status: 0}]/" "$work/swept.yaml" >"$work/fuzzed.yaml"
fuzz=(fuzz --cluster "$work/fuzzed.yaml" --runs=4 --shrink-runs=0 --output="$work/found" --format=json)
call 1 "${fuzz[@]}" --jobs=1
first=$out
cp "$work/out" "$work/new.json"
call 1 "${fuzz[@]}" --jobs=3
[[ $out == "$first" ]] || fail "$last" 'differs from the search with one job'
call 0 check --cluster --cases=1 --clause='command.*' --format=json --output="$work/old.json"
call 1 compare "$work/old.json" "$work/new.json"
in_order 'newly failing' 'command.expected/step' 'in 0 of 1 run'
call 0 report "$work/new.json"
in_order 'command.expected/step' '<svg'

test_case 'the defects of docs/corosync/findings.md'

if [[ $(corosync -v) == *"'3.1.7'"* ]]; then
  # Each row of the page's table has a command and the id that it prints.
  mapfile -t rows < <(grep -E '^\| .cmapsim cluster ' docs/corosync/findings.md)
  for row in "${rows[@]}"; do
    IFS='`' read -r _ command _ id _ <<<"$row"
    eval "call 1 ${command#cmapsim }"
    prints "! $id:"
    says "$id is a known corosync defect"
  done
  for plan in fixtures/clusters/findings/*.yaml; do
    [[ ${rows[*]} == *"$plan\` | \`$(sed -n '1s/^# \([^:]*\):.*/\1/p' "$plan")\`"* ]] ||
      fail "docs/corosync/findings.md has no row with $plan and its id"
  done
else
  echo 'SKIPPED the defects of corosync 3.1.7: another version is installed'
fi

test_case 'a new nodelist reaches each part'

cluster 0 'nodes: [a, b, c, d]
corosync: {totem.transport: udpu, totem.token: 1000, totem.token_coefficient: 0}
steps:
  - {after: 1s, cut: a}
  - {remove: d}
  - {wait: 10s, run: corosync-quorumtool -s, on: b, prints: "Expected votes:   3", status: 0}'

test_case 'a daemon that has much to do does not spin'

cluster 0 'nodes: 1
corosync: {totem.transport: udpu, totem.token: 1000}
steps: [{after: 1s, say: 300, size: 20000}]'

test_case 'examples that need more than corosync'

for example in corosync-qdevice+corosync-qnetd:quorum-device pacemakerd+crm_resource:pacemaker; do
  programs=${example%:*}
  if command -v "${programs%+*}" >/dev/null && command -v "${programs#*+}" >/dev/null; then
    call 0 cluster "fixtures/clusters/${example#*:}.yaml"
  else
    echo "SKIPPED ${example#*:}.yaml: needs ${programs/+/ and }"
  fi
done

if [[ $(corosync -v) == *"'3.1.7'"* ]] && command -v corosync-qnetd >/dev/null &&
  command -v corosync-qdevice >/dev/null; then
  call 1 cluster fixtures/clusters/findings/device/old-vote.yaml
  in_order 'beta not quorate: beta' 'beta quorate: beta' '! quorum.split:'
fi

# A command that only names the device's daemon does not take the device away.
if command -v corosync-qnetd >/dev/null && command -v corosync-qdevice >/dev/null; then
  cluster 0 'nodes: [a, b]
corosync:
  totem: {transport: udpu, token: 1000}
  quorum.device: {model: net, votes: 1, net: {host: 10.0.5.5, algorithm: ffsplit, tls: "off"}}
steps: [{run: echo corosync-qdevice}, {after: 5s, kill: b}]'
  [[ $(grep ' a .*quorate' <<<"$out" | tail -n 1) == *' a quorate: a' ]] || fail "$last" "$out"
fi

test_case 'clusters that never form'

cluster 2 "nodes: [a, {name: b, later: true}]
$quick"
says 'waiting for all initial nodes'
says 'a is not quorate with a'

finish
