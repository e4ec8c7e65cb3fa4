#!/usr/bin/env bash
# Tests that a cluster ends with status 0 only if what its plan asks for ran and was judged.
set -uo pipefail

# shellcheck source=tools/tests/cluster/cluster_testing.sh
source tools/tests/cluster/cluster_testing.sh

test_case 'programs'

pair 1 "programs: perl -e 'exit if fork; sleep 1; kill ABRT => \$\$' >/dev/null 2>&1"
# The id has the function if perl exports it, as Debian 12's does.
prints "! program.crash/perl$(nm -D "$(command -v perl)" | sed -n 's|.* Perl_apply$|/Perl_apply|p'): perl crashes with SIGABRT"
pair 1 'programs: sleep 1d & exit 3'
prints '! program.exit/sleep:'
pair 0 $'programs: exit 3\nallow: program.exit'
pair 0 $'programs: sleep 1d\nsteps: [{run: pkill -x sleep}]'
prints 'a | exit status 143'
pair 0 $'programs: sleep 1d\nsteps: [{run: pkill -ABRT -x sleep}]'
pair 0 "programs: while corosync-cmapctl -g totem.version >/dev/null; do sleep 1; done; exit 1
steps: [{stop: b}, {wait: 2s, start: b}]"
prints 'b | exit status 1'
for program in './absent -f' './absent | cat' './absent &'; do
  pair 2 "programs: $program"
  says_last 'not judged: "./absent" was not found on '
done
for program in './absent >/dev/null 2>&1 &' 'nohup ./absent &' 'setsid -f ./absent'; do
  pair 2 "programs: $program"
done
for program in '/bin/false &' 'sleep 1d & /bin/false &' "perl -e 'exit if fork; sleep 1; exit 3' >/dev/null 2>&1"; do
  pair 1 "programs: $program"
  prints '! program.exit/'
done
# What a running program leaves behind is its own affair.
pair 0 "programs: sh -c '(/bin/false &); sleep 1d' &"
pair 2 'programs: /etc/passwd'
says_last '"/etc/passwd" could not be executed on '

test_case 'commands'

pair 2 'steps: [{run: corosync-quorumtol -s, prints: quorum}]'
says_last '"corosync-quorumtol" was not found on a'
pair 0 'steps: [{run: corosync-quorumtol -s, status: 127}]'
pair 2 "programs: absent >$work/log 2>&1; sleep 1d"
says_last '"absent" was not found on '
for shell in sh bash; do
  printf '#!/bin/%s\nif optional; then exit 1; fi\nmydaemon 2>&1 | cat >/dev/null\nsleep 1d\n' $shell >"$work/w.sh"
  chmod +x "$work/w.sh"
  pair 2 "programs: cd $work && ./w.sh"
  says_last '"mydaemon" was not found on '
  says_last ' (line 3 of ./w.sh)'
done
pair 0 'steps: [{run: "if optional; then exit 1; fi", status: 0}]'
pair 0 'steps: [{run: sleep 1d}, {run: optional && echo yes; true}]'
says_last 'part of "sleep 1d" is not judged: the command was still running when the run ended'
says_last '"optional" was not found'
# shellcheck disable=SC2016 # the node expands it
pair 1 'steps: [{run: "echo $((1 + 1)) files; echo $((1 + 2)) are bad; exit 1", status: 0}]'
in_order '! command.expected/step' '> 2 files' '> 3 are bad'
pair 1 $'programs: "echo $((1 + 1)) files; exit 1"\nuntil: 1s'
in_order '! program.exit' '> 2 files'
pair 2 'oracles: absent'
pair 1 'oracles: sleep 1d'
prints '! command.expected/ends'
pair 1 'steps: [{reload: {totem.token: 5s}}]'
in_order '! command.expected/reload:' 'plan.yaml:5:' CS_ERR_INVALID_PARAM
pair 0 'steps: [{bad_reload: {totem.join: 1}}, {reload: {totem.merge: 300}}]' --clause=reload.keys
pair 1 'steps: [{bad_reload: {totem.join: 60}}]'
prints '! reload.keys/accepted'
pair 2 'keys: [{key: runtime.config.totem.token, value: "uint32:1"}]'
says_last 'plan.yaml:5: corosync on '
says_last CS_ERR_ACCESS

test_case 'what is not judged'

pair 0 'steps: [{cut: a, from: b}]'
says_last 'the final state is not judged: a link works in one direction only'
call 2 cluster "$work/plan.yaml" --clause='members.*'
call 0 cluster "$work/plan.yaml" --runs=2
says_last 'the final state of 2 runs is not judged'
says 'a link works in one direction only'
pair 2 $'oracles: "true"\nsteps: [{cut: a, from: b}]'
says_last 'the result of the oracles is not judged'

test_case 'only the links of the nodelist count'

rings=$'nodes: 2\nrings: 2\ntalk: none\ncorosync: {totem.token: 1000'
unlisted='nodelist.node.0.ring1_addr: null, nodelist.node.1.ring1_addr: null'
cut='{wait: 1s, cut: node1, and: node2, ring: 0}'
cluster 0 "$rings}
steps: [{reload: {$unlisted}}, $cut]" --clause=members.return
cluster 0 "$rings, $unlisted}
steps: [{loss: 50%, ring: 1}, $cut]" --clause=members.return
cluster 0 "$rings}
steps: [{reload: {$unlisted, totem.join: 1}}, $cut]" --clause=members.return

test_case 'daemons'

pair 0 $'tools: true\nsteps: [{kill: b}]' -v
in_order 'LINK ID 0' disconnected 'Membership information'
pair 0 'until: 3s' "$(with nothing)"
pair 1 'until: 3s' "$(with exit)"
in_order '! daemon.exit/status-3' '> '
pair 1 'until: 3s' "$(with overflow)"
in_order '! daemon.sanitizer/undefined-in-defects.c' 'overflow'
cluster 2 $'nodes: 2\nrings: 2\ntalk: none' "$(with link)"
says_last 'could not create a link: knet_link_set_config failed'
says 'Protocol not available'
pair 0 'steps: [{kill: b}, {down: b}, {start: b}, {wait: 3s, heal: all}, {start: b}]'
pair 0 'steps: [{run: corosync-cfgtool -k 2}]'
prints 'b corosync exits with status'

test_case 'searches'

small=$(with small)
echo '# small-memory-footprint' >>"$work/small"
call 2 check --cluster --cases=1 --findings="$work/small-found" "$small"
says_last 'built with --enable-small-memory-footprint'

printf '%s\n' 'cmapsim: 1' 'nodes: [a, b]' "$quick" 'talk: none' 'programs: ./absent' \
  'steps: [{kill: b}]' >"$work/absent.yaml"
for command in 'fuzz --runs=2' sweep shrink; do
  # shellcheck disable=SC2086 # it has an option
  expect 2 '"./absent" was not found' "$cmapsim" $command --cluster "$work/absent.yaml"
done
call 1 fuzz --cluster "$work/plan.yaml" --runs=1 --shrink-runs=0 --output="$work/found" "$(with overflow)"
in_order 'daemon.sanitizer/undefined-in-defects.c, in 1 run' 'signed integer overflow'

finish
