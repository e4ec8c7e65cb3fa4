#!/usr/bin/env bash
# Tests that a command excuses a clause by what it does, and never by its words.
set -uo pipefail

# shellcheck source=tools/tests/cluster/cluster_testing.sh
source tools/tests/cluster/cluster_testing.sh
conf=/etc/corosync/corosync.conf

# after STATUS CLAUSE COMMAND: the command runs in a script, and later a node dies.
after() {
  cluster "$1" "nodes: [a, b, c]
$quick
talk: none
files: {/usr/local/bin/job: {text: '$3', mode: 755}}
steps: [{after: 1s, run: /usr/local/bin/job}, {after: 4s, kill: c}]" --clause="$2" --junit="$work/junit.xml"
}

test_case 'a command excuses only the clauses that it affects'
after 0 '[qm]*' "echo quorumtool -e two_node; cp $conf $conf.old; echo \\# >>$conf; corosync-cfgtool -R;
  corosync-cmapctl -s app.expected_votes u8 1; corosync-quorumtool -s; pkill -USR2 -x corosync"
says 'quorum.majority, quorum.votes, quorum.stale, members.prompt, members.stable, members.return, members.cmap, members.answers: held'
after 2 quorum.votes 'corosync-quorumtool -e5'
says 'quorum.votes: not judged after 1.0 s: the plan changed the votes'
grep -q '<skipped message="not judged: the plan changed the votes' "$work/junit.xml" || fail "$last" "$(<"$work/junit.xml")"
after 2 members.prompt 'corosync-cmapctl -s totem.token u32 4000'
says_last 'the plan changed totem.token'
after 2 quorum.votes "sed -i \"/provider/a expected_votes: 5\" $conf; corosync-cfgtool -R"
says_last 'the plan changed quorum.expected_votes'
after 0 '*' 'pkill -STOP -x corosync; sleep 2; pkill -CONT -x corosync'
says 'quorum.stale, members.prompt, members.stable: not judged after 1.0 s: a command sent SIGSTOP'
for command in 'corosync-cfgtool -H' 'pkill -x corosync'; do
  after 0 '*' "$command"
  prints 'a corosync exits'
done
pair 0 "steps: [{stop: b}, {wait: 1s, run: 'echo } >>$conf', on: b}, {wait: 1s, start: b}]"
prints 'b corosync exits with status'
pair 2 "steps: [{stop: b}, {run: cp $conf $conf.old, on: b}, {wait: 1s, start: b, corosync: {totem.token: 1}}]"
cluster 2 'nodes: 2
corosync: {totem.transport: udpu, totem.token: 1000, system.qb_ipc_type: socket}
steps: [{run: corosync-quorumtool -e 3}]' --clause=quorum.votes

test_case 'power'

pair 1 'watchdog: 6s
steps: [{run: echo testing the watchdog}, {after: 2s, kill: b}]'
in_order 'a ! fencing.healthy' '! fencing.all-off'
# shellcheck disable=SC2016 # the node expands it
pair 0 'boot: never
steps: [{run: "key=rq; echo o >/proc/sys$key-trigger", on: all}]'
prints 'a is off'
prints 'b is off'
pair 0 'boot: 1s
steps: [{run: "for i in 1 2 3 4; do fence_cmapsim -o reboot -n b; sleep 6; done", status: 0}]'
says 'a fences b 4 times'

test_case 'without a quorum provider'

printf '%s\n' 'totem {' 'version: 2' 'cluster_name: x' 'transport: udpu' 'token: 1000' '}' 'nodelist {' >"$work/free.conf"
printf 'node {\nname: %s\nnodeid: %s\nring0_addr: 10.0.0.%s\n}\n' a 1 1 b 2 2 >>"$work/free.conf"
echo '}' >>"$work/free.conf"
for talk in none little; do
  cluster 0 "configuration: free.conf
talk: $talk
steps: [{after: 1s, cut: b}, {after: 9s, heal: all}]" --clause='[qm]*'
  says 'members.prompt, members.stable, members.return, members.cmap: held'
  says_last 'quorum is not judged'
done
call 2 cluster "$work/plan.yaml" --clause='quorum.*'

test_case 'searches'

call 2 check --cluster --cases=1 --clause=resource.place --findings="$work/found" --format=json
prints '"verdict": "not reached"'

finish
