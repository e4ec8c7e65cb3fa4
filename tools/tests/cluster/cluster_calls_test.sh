#!/usr/bin/env bash
# Tests the written plans of `check --cluster`, the step `call`, the keys after a reload, and the
# coverage of daemons.
set -uo pipefail

# shellcheck source=tools/tests/cluster/cluster_testing.sh
source tools/tests/cluster/cluster_testing.sh

test_case 'the written plans pass, and are judged'
for plan in $(printf '%s\n' fixtures/clusters/promises/{,*/}*.yaml | rows_of_part); do
  call 0 cluster "$plan"
  # The judges cannot follow some calls and reloads, whose plans expect answers in their place.
  [[ $err != *'not judged'* || $err == *'; part of'* && $(<"$plan") == *'->'* ]] ||
    fail "$last" 'expected all of it to be judged' "$err"
done

test_case 'the step call compares answers'
pair 1 'steps: [{call: [cpg_local_get -> nodeid=2, "cpg_dispatch 1s"], on: all}]'
in_order 'a | cpg_local_get: CS_OK nodeid=1' 'a ! command.expected/cpg_local_get' \
  'b | cpg_dispatch 1s: nothing'
pair 1 'steps: [{stop: a}, {wait: 1s, call: quorum_getquorate -> CS_OK}]'
prints CS_ERR_LIBRARY

test_case 'a process leaves its group and joins again'
cluster 0 "nodes: [a, b]
$quick
steps: [{after: 1s, rejoin: b, by: cpg_leave}]" -v
in_order 'rejoin: b, by: cpg_leave' 'a group: a/' 'b group: a/'

test_case 'a process leaves one of its groups, and stays in the other'
cluster 0 "nodes: [a, b]
$quick
steps: [{join: app}, {join: db}, {after: 1s, leave: app, on: a, by: cpg_finalize}]" -v
in_order 'leave: app' 'b group app, as seen by '
[[ $(grep -c '^1\.[0-9]* . group ' <<<"$out") == 1 ]] || fail "$last" 'expected one change' "$out"

test_case 'a node without corosync joins no group'
cluster 0 "nodes: [a, b]
$quick
steps: [{kill: b}, {join: app, on: b, optional: true}, {start: b}, {join: db, on: b}]" -v
in_order 'b is not running corosync, so' 'b group db, as seen by '

test_case 'a reload removes a priority, and the data goes back to the first link'
cluster 0 'nodes: 2
rings: 2
corosync: {totem.token: 1000, totem.interface.1.knet_link_priority: 5}
steps: [{after: 1s, reload: {totem.interface.1.knet_link_priority: null}}]' --clause='links.[st]*' --trace="$work/links"
says 'links.traffic, links.status: held'
grep -q ' 0 link 1 2 0 0 0 :' "$work/links" || fail "$last" 'expected no data on link 1' "$(grep ' link ' "$work/links")"

test_case "a command's reload makes a node quorate before its log tells of that reload"
edit='printf "quorum {\n%s\n}\n" >>/etc/corosync/corosync.conf'
pair 0 "steps: [{cut: b}, {wait: 4s, run: '$edit \"two_node: 1\"; corosync-cfgtool -R', on: all}]"
prints 'b quorate: b'
# One that a node misses leaves the final quorum open.
pair 0 "steps: [{cut: b}, {wait: 4s, run: '$edit \"expected_votes: 7\"', on: all},
  {wait: 1s, reload: {totem.join: 60}}, {wait: 1s, heal: all}]"
says_last 'part of the final quorum is not judged'

test_case 'the file of a step outlasts a power failure'
pair 0 'steps: [{reload: {totem.join: 60}}, {wait: 1s, kill: b, unsynced: lost}, {start: b},
  {run: grep -c join /etc/corosync/corosync.conf, on: b, prints: "1"}]'

test_case 'calls and reloads that cannot be judged'
pair 0 'steps: [{call: sleep 9s; corosync_cfg_kill_node 2}]'
says_last 'part of "sleep 9s" is not judged'
pair 2 'steps: [{reload: {totem.cluster_name: other}}]' --clause=reload.keys

test_case 'right plans: a device with a short timeout, and a nodelist with a node that has no machine'
cluster 0 'nodes: 2
corosync: {totem.transport: udpu, totem.token: 1000, quorum.device.model: cmapsim,
           quorum.device.votes: 1, quorum.device.timeout: 1000}
steps: [{after: 1s, cut: node1}]'
cluster 0 'nodes: 3
corosync: {totem.transport: udpu, totem.token: 1000, nodelist.node.3.ring0_addr: 10.0.0.99,
           nodelist.node.3.nodeid: 9}
steps: [{after: 1s, kill: node3}]'

test_case 'a daemon that reloads one file, and starts with another'
cat >"$work/other" <<END
#!/bin/bash
sed -i 's/join: 60/join: 70/' /etc/corosync/corosync.conf
exec -a corosync $(command -v corosync) "\$@"
END
chmod +x "$work/other"
pair 1 'steps: [{reload: {totem.join: 60}}]' --corosync="$work/other"
in_order 'a ! reload.keys/runtime' 'a ! reload.keys/totem'

test_case 'libcpg repeats a leave until the token has delivered the join, and time passes meanwhile'

cat >"$work/leave.py" <<'END'
import ctypes
cpg = ctypes.CDLL("libcpg.so.4")
handle, name = ctypes.c_uint64(), ctypes.create_string_buffer(b"\1\0\0\0x", 132)
cpg.cpg_initialize(ctypes.byref(handle), None)
print(cpg.cpg_join(handle, name), cpg.cpg_leave(handle, name))
END
pair 0 'files: {/opt/leave.py: {from: leave.py}}
steps: [{after: 1s, freeze: b, for: 700ms}, {wait: 300ms, run: python3 /opt/leave.py, prints: 1 1}]'

test_case 'a build with --coverage: the counters of a killed daemon, and of one that lives to the end'

mkdir "$work/build"
cat >"$work/build/counted.c" <<'END'
#include <signal.h>
#include <unistd.h>
static void Counted(int signal) { (void)signal; }
__attribute__((constructor)) static void Begin(void) { signal(SIGALRM, &Counted); alarm(1); }
END
(cd "$work/build" && gcc --coverage -shared -fPIC counted.c -o counted.so) || fail 'gcc --coverage'
cat >"$work/build/corosync" <<END
#!/bin/bash
# cmapsim looks for the name of a file such as counted.gcda, with a zero behind it.
LD_PRELOAD="\$LD_PRELOAD $work/build/counted.so" exec -a corosync $(command -v corosync) "\$@"
END
printf '.gcda\0' >>"$work/build/corosync"
chmod +x "$work/build/corosync"
counts() { (cd "$work/build" && gcov -t ./*.gcda) | sed -n 's/^ *\([0-9]*\):.*void Counted.*/\1/p'; }
pair 0 'steps: [{after: 2s, kill: b}]' --corosync="$work/build/corosync" --trace="$work/first"
[[ $(counts) == 2 ]] || fail "$last" "expected 2 calls, counted $(counts)"
pair 0 'steps: [{after: 2s, kill: b}]' --corosync="$work/build/corosync" --trace="$work/second"
[[ $(counts) == 4 ]] || fail "$last" "expected 4 calls after two runs, counted $(counts)"
cmp -s "$work/first" "$work/second" || fail "$last" 'the counters of the first run change the trace'

finish
