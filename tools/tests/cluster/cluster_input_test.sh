#!/usr/bin/env bash
# Tests clusters as people use them: plans as they are typed, the caller's PATH and user, Ctrl-C,
# help, and printed commands.
set -uo pipefail

# shellcheck source=tools/tests/cluster/cluster_testing.sh
source tools/tests/cluster/cluster_testing.sh

test_case 'what people type'

cluster 2 'nodes: [a, b, c]
talk: none
corosync:
  totem: {transport: udpu, token_coefficient: 0, tokn: 1}
  totem.token: 1000
  quorum: {wait_for_all: true}
  nodelist.node.2.quorum_votes: 3
steps:
  - {run: corosync-cmapctl -g runtime.config.totem.token, prints: = 1000}
  - {run: corosync-quorumtool -s, prints: WaitForAll}
  - {after: 1s, cut: [[a], [b]]}
  - {after: 5s, cut: a, and: a}'
for line in 'a not quorate: a' 'b not quorate: b' 'c quorate: c'; do prints "$line"; done
says 'plan.yaml:5: unknown corosync setting totem.tokn; did you mean totem.token?'
says 'plan.yaml:13: this cut step has no effect'
cluster 2 'nodes: [3]'
says "write \`nodes: 3\`"
for setting in 'token: 5s' 'crypto_cipher: rot13' 'token: 10' 'transport: pigeon'; do
  cluster 2 "nodes: 1
corosync: |
  totem {
    join: 60
    $setting
    max_messages: 9
  }"
  says_last 'plan.yaml:6: corosync on node1 exited before the cluster formed'
done
pair 2 'steps:
  - {kill: b}
  - {start: b, corosync: {totem.join: soon}}'
says_last 'plan.yaml:7: corosync on b did not start'

test_case "the caller's PATH and user do not matter"

PATH=/usr/bin:/bin pair 0 'programs: corosync-cmapctl -g totem.version
oracles: corosync-quorumtool -s
steps:
  - {run: corosync-cfgtool -s, status: 0}
  - {run: id -u | sed s/^/user=/, prints: user=0}
  - {run: touch /run/f && chown 7:7 /run/f && setpriv --reuid=7 --regid=7 --clear-groups id, prints: uid=7}'

test_case 'lines appear as they happen, and Ctrl-C keeps what is known'

printf '%s\n' 'cmapsim: 1' 'nodes: [a, b]' "$quick" 'talk: none' \
  'steps: [{run: echo x, prints: y}, {after: 3000d, cut: a}]' >"$work/long.yaml"
mkfifo "$work/lines"
last='cluster with Ctrl-C'
# A background job of a script would ignore SIGINT.
env --default-signal=INT "$cmapsim" cluster "$work/long.yaml" --trace="$work/long.trace" \
  >"$work/lines" 2>"$work/err" &
running=$!
exec 3<"$work/lines"
grep -q '! command.expected/step' <&3 || fail "$last" 'printed no finding'
kill -INT "$running"
wait "$running"
status=$?
exec 3<&-
err=$(<"$work/err")
((status == 130)) || fail "$last" "exit status $status, expected 130" "$err"
says_last 'the rest of the run is not judged: interrupted'
call 0 report "$work/long.trace"
prints 'command.expected/step'

test_case 'explain and help'

while read -r clause; do
  call 0 explain "$clause"
  prints "$clause, a cluster clause"
done < <(sed -n '/^| clause/,/^$/p' docs/clusters/reference/cluster-plans.md | cut -d '|' -f 2 | grep -oE '[a-z]+\.[a-z-]+')
call 0 explain '*'
prints "heal, a step in a cluster plan"
while read -r clause; do
  grep -qF "\`$clause\`" docs/clusters/reference/cluster-plans.md || fail "$last" "docs/clusters/reference/cluster-plans.md lacks $clause"
done < <(sed -n 's/, a cluster clause$//p' "$work/out")
for step in cut hang reload; do
  call 0 explain $step
  prints "$step, a step in a cluster plan"
done
call 0 explain group.gap/were-apart
prints 'without gaps'
prints 'known in corosync'
call 2 explain group.gap/were-aprt
says 'did you mean "group.gap/were-apart"'
call 0 explain quorum.votes/two_node
prints 'votequorum(5), SPECIAL FEATURES'
for command in check fuzz sweep shrink; do
  call 0 help "$command"
  prints --cluster
  call 0 help "$command" --cluster
  prints --other
done

test_case 'again: runs from where it was printed'

mkdir "$work/it's elsewhere"
cd "$work/it's elsewhere" || exit 2
repeats() {
  local first=$out
  eval "call 0 $(sed -n 's/^again: cmapsim //p' <<<"$first")"
  [[ ${out##*$'\n'} == "${first##*$'\n'}" ]] || fail "$last" "differs from: $first" "$out"
}
search=(fuzz --cluster --runs=1 --clause=daemon.crash)
call 0 "${search[@]}" fixtures/clusters/findings/leave-without-join.yaml
repeats
call 0 "${search[@]}" <(printf '%s\n' 'cmapsim: 1' 'nodes: 2' "$quick" 'talk: none')
repeats

test_case 'builds of libknet and libqb'
mkdir "$work/libraries"
pair 2 '' --corosync-library-dir="$work/libraries"
says 'loads no library from this directory'
pair 2 '' --other-library-dir="$work/missing"
says "--other-library-dir=$work/missing: No such file"
cp /usr/lib/*/libknet.so.1 "$work/libraries"
cluster 0 "nodes: [a, {name: b, build: other}]
$quick
steps:
  - {run: 'grep -q libraries/libknet /proc/\$(cat /run/corosync.pid)/maps', on: a, status: 1}
  - {run: 'grep -q libraries/libknet /proc/\$(cat /run/corosync.pid)/maps', on: b, status: 0}" \
  --other-library-dir="$work/libraries"
call 0 check --cluster --cases=1 --corosync-library-dir="$work/libraries" --findings="$work/found"
prints "libraries/libknet.so.1, sha256 $(sha256sum <"$work/libraries/libknet.so.1" | cut -c1-64)"

finish
