#!/usr/bin/env bash
# Tests `cmapsim run --corosync`: the real, unmodified corosync serves a world.
# shellcheck disable=SC2016 # what the inner shells expand
set -uo pipefail

# shellcheck source=tools/run_testing.sh
source tools/run_testing.sh

configuration() { # configuration TRANSPORT NODE...
  printf 'totem {\n  version: 2\n  cluster_name: test\n  transport: %s\n' "$1"
  printf '  crypto_cipher: none\n  crypto_hash: none\n}\nnodelist {\n'
  local id=0 node
  for node in "${@:2}"; do
    printf '  node {\n    name: %s\n    nodeid: %d\n    ring0_addr: %s\n  }\n' "$node" $((++id)) "$node"
  done
  printf '}\nquorum {\n  provider: corosync_votequorum\n}\n'
}

# --- all its services, in its own places

run 0 --corosync -- sh -c 'corosync-cmapctl -g totem.version
corosync-quorumtool -s | grep Quorate:; corosync-cfgtool -s | head -n 1; corosync-cpgtool | head -n 1
ls -d /run/* /var/lib/corosync/* /var/lib/pacemaker/cib; uname -n'
prints_just 'totem.version (u32) = 2
Quorate:          Yes
Local node ID 1, transport knet
Group Name	       PID	   Node ID
/run/corosync.pid
/run/lock
/var/lib/corosync/ringid_1
/var/lib/pacemaker/cib
node1'

# --- first keys and the steps of others

printf 'cmapsim: 1\n%s\n' 'keys: [{key: test.a, value: "uint8:1"}]
steps:
  - {op: set, by: peer, key: test.b, value: "uint8:2", after: 10s}
  - {op: service, action: kill, after: 20s}
  - {op: service, action: start, after: 30s}' >"$work/plan.yaml"
run 0 --corosync --plan="$work/plan.yaml" -- sh -c \
  'corosync-cmapctl -g test.a; sleep 11; corosync-cmapctl -g test.b
sleep 10; corosync-cmapctl -g test.b; sleep 20; corosync-quorumtool -s | grep Quorate:' 2>/dev/null
prints_just 'test.a (u8) = 1
test.b (u8) = 2
Quorate:          Yes'
echo 'faults: [{fault: service.reply.delay, nth: 1, delay: 2s}]' >>"$work/plan.yaml"
run 2 --corosync --plan="$work/plan.yaml" -- true
says 'service.reply.delay strikes the simulated service'

# Faults of the host strike the program, and with `process` the daemon.
printf 'cmapsim: 1\nfaults: [{fault: host.connect.errno, errno: ECONNREFUSED}]\n' >"$work/plan.yaml"
run 1 --corosync --plan="$work/plan.yaml" -- corosync-cmapctl -g totem.version
says 'Failed to initialize the cmap API'
printf 'cmapsim: 1\nfaults: [{fault: host.socket.errno, errno: EMFILE, nth: 0, process: corosync}]\n' \
  >"$work/plan.yaml"
run 2 --corosync --plan="$work/plan.yaml" -- true
says 'Too many open files'

# --- a cluster that its file describes

configuration knet alpha beta gamma >"$work/three.conf"
run 0 --corosync --config="$work/three.conf" -- sh -c \
  'uname -n; corosync-quorumtool -s | grep -E "^Nodes|Quorate:"; getent hosts gamma | cut -d " " -f 1'
prints_just 'alpha
Nodes:            3
Quorate:          Yes
10.0.0.3'

# --- what does not start

{ configuration knet alpha; printf 'totem {\n  token: soon\n}\n'; } >"$work/wrong.conf"
run 2 --corosync --config="$work/wrong.conf" -- true
says 'Value of key "totem.token" is expected to be integer'
run 2 --corosync=/bin/false -- true
says 'corosync on node1 ended with exit status 1'
run 2 --corosync=/nonexistent -- true
says '--corosync=/nonexistent: No such file or directory'
run 2 --corosync --virtual-host -- true
says '--corosync: needs a world'

# --- the same calls in each run, also beside busy processes

for transport in knet udpu; do
  configuration "$transport" node1 >"$work/one.conf"
  for place in idle busy; do
    busy=
    [[ $place != busy ]] || { while :; do :; done & busy=$!; }
    "$cmapsim" run --corosync --config="$work/one.conf" --world-log="$work/$place" -- \
      sh -c 'corosync-quorumtool -s; sleep 10; corosync-cmapctl' >"$work/$place.out" 2>"$work/err" ||
      fail "$place: $transport" "$(<"$work/err")"
    [[ -z $busy ]] || kill "$busy"
    count=$((count + 1))
  done
  cmp -s "$work/idle" "$work/busy" || fail "$transport" 'the calls of corosync differ' \
    "$(diff "$work/idle" "$work/busy" | head -n 6)"
done

echo "$count runs, $failures failures"
((failures == 0))
