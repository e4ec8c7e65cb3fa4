#!/usr/bin/env bash
# Tests `cmapsim run --corosync`: the real, unmodified corosync serves a world.
# shellcheck disable=SC2016 # what the inner shells expand
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh

configuration() { # configuration TRANSPORT NODE...
  printf 'totem {\n  version: 2\n  cluster_name: test\n  transport: %s\n' "$1"
  printf '  crypto_cipher: none\n  crypto_hash: none\n}\nnodelist {\n'
  local id=0 node
  for node in "${@:2}"; do
    printf '  node {\n    name: %s\n    nodeid: %d\n    ring0_addr: %s\n  }\n' "$node" $((++id)) "$node"
  done
  printf '}\nquorum {\n  provider: corosync_votequorum\n}\n'
}

test_case 'all its services, in its own places'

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

test_case 'first keys and the steps of others'

write_plan 'keys: [{key: test.a, value: "uint8:1"}]
steps:
  - {op: set, by: peer, key: test.b, value: "uint8:2", after: 10s}
  - {op: service, action: kill, after: 20s}
  - {op: service, action: start, after: 30s}'
run 0 --corosync --plan="$work/plan.yaml" -- sh -c \
  'corosync-cmapctl -g test.a; sleep 11; corosync-cmapctl -g test.b
sleep 10; corosync-cmapctl -g test.b; sleep 20; corosync-quorumtool -s | grep Quorate:' 2>/dev/null
prints_just 'test.a (u8) = 1
test.b (u8) = 2
Quorate:          Yes'
write_plan 'steps: [{op: member, node: 7, status: left}]'
run 2 --corosync --plan="$work/plan.yaml" -- true
says 'step 0 (member): there is no node 7'

printf 'totem {\n  version: 2\nnodelist {\n}\n' >"$work/open.conf"
run 2 --corosync --config="$work/open.conf" -- true
says 'open.conf: line 1 opens a section that is never closed'

# A reload reaches all nodes, and a restart keeps it.
configuration knet one two >"$work/two.conf"
write_plan 'steps:
  - {op: reload, after: 10s, keys: [{key: totem.token, value: "uint32:7000"}, {key: a.b, value: string:"c"}]}
  - {op: reload, after: 20s, deleted: [nodelist.node.1.]}
  - {op: service, action: kill, after: 30s}
  - {op: service, action: start, after: 31s}'
run 0 --corosync --config="$work/two.conf" --plan="$work/plan.yaml" -- sh -c \
  'show() { corosync-cmapctl runtime.config.totem.token a.b nodelist. | grep -e "token " -e a.b -e name; }
sleep 11; show; sleep 30; show'
prints_just 'runtime.config.totem.token (u32) = 7000
a.b (str) = c
nodelist.node.0.name (str) = one
nodelist.node.1.name (str) = two
runtime.config.totem.token (u32) = 7000
a.b (str) = c
nodelist.node.0.name (str) = one'
write_plan 'steps: [{op: reload, keys: [{key: totem.a, value: "binary:00"}]}]'
run 2 --corosync --plan="$work/plan.yaml" -- true
says 'step 0 (reload): corosync.conf cannot store the value of totem.a'

test_case 'faults of the service are injected as in the simulated one'

write_plan 'keys: [{key: test.a, value: "uint8:0"}]
faults:
  - {fault: service.event.drop, nth: 1}
  - {fault: service.event.duplicate, nth: 2}
  - {fault: service.event.delay, nth: 3, delay: 500ms}
  - {fault: service.reply.error, nth: 6, error: CS_ERR_NO_MEMORY}
  - {fault: service.process.pause, nth: 9, delay: 200ms}
  - {fault: service.connection.close, nth: 12}
  - {fault: service.accept.refuse, nth: 7, errno: EACCES}
  - {fault: service.process.restart, nth: 16, delay: 100ms}'
script='sleep 7 | corosync-cmapctl -t test.a & sleep 1
for value in 1 2 3 4 5 6 7 8; do corosync-cmapctl -s test.a u8 $value; sleep 1; done
corosync-cmapctl -g test.a; wait'
for service in '' --corosync; do
  "$cmapsim" run ${service:+"$service"} --plan="$work/plan.yaml" --trace="$work/trace" -- sh -c "$script" 2>&1 |
    grep -v '^cmapsim: ' >"$work/seen$service"
  grep -E '^[0-9]+ (\*|\| service) ' "$work/trace" | cut -d ' ' -f 2- |
    sed 's/connection=[0-9]* //' >>"$work/seen$service"
  count=$((count + 1))
done
[[ $(grep -c '^\* ' "$work/seen--corosync") == 8 ]] || fail 'not all faults were injected' "$(<"$work/seen--corosync")"
diff "$work/seen" "$work/seen--corosync" >"$work/err" || fail 'the services differ' "$(<"$work/err")"

# And at the other services. What needs the ring is refused during a synchronisation.
write_plan 'faults: [{fault: service.reply.error, nth: 5, error: CS_ERR_TRY_AGAIN}]'
run 1 --corosync --plan="$work/plan.yaml" -- corosync-quorumtool -s
says 'Unable to get cluster quorate status: CS_ERR_TRY_AGAIN'
write_plan 'steps: [{op: sync, duration: 2s}]'
# Later versions of the tool exit with 0 after a refusal (docs/corosync/findings-corosync.md).
run 0 --corosync --plan="$work/plan.yaml" --dump-keys -- sh -c \
  'corosync-cfgtool -R; sleep 2 && corosync-cfgtool -R 2>&1'
says 'CS_ERR_TRY_AGAIN'
[[ $out != *CS_ERR_* ]] || fail "$last" 'the reload after the synchronisation was refused'
grep -q 'key: totem.cluster_name, value: string:"cmapsim"' "$work/out" || fail 'no keys' "$(<"$work/out")"

# Faults of the host hit the program, and with `process` the daemon.
write_plan 'faults: [{fault: host.connect.errno, errno: ECONNREFUSED}]'
run 1 --corosync --plan="$work/plan.yaml" -- corosync-cmapctl -g totem.version
says 'Failed to initialize the cmap API'
write_plan 'faults: [{fault: host.socket.errno, errno: EMFILE, nth: 0, process: corosync}]'
run 2 --corosync --plan="$work/plan.yaml" -- true
says 'Too many open files'

test_case 'a cluster that its file describes'

configuration knet alpha beta gamma >"$work/three.conf"
run 0 --corosync --config="$work/three.conf" -- sh -c \
  'uname -n; corosync-quorumtool -s | grep -E "^Nodes|Quorate:"; getent hosts gamma | cut -d " " -f 1'
prints_just 'alpha
Nodes:            3
Quorate:          Yes
10.0.0.3'

test_case "replay, of a program and of a plan's own steps"

write_plan 'faults: [{fault: service.connection.close, nth: 5}]'
replay() { "$cmapsim" replay "$@" >"$work/out" 2>"$work/err" || fail "replay $*" "$(<"$work/err")"; }
program=(--corosync "$work/plan.yaml" --config="$work/three.conf" -- corosync-quorumtool -s)
replay --expect='exit 1' "${program[@]}"
replay --expect="$(sed -n 's/^digest //p' "$work/out")" "${program[@]}"
write_plan 'steps: [{op: initialize}, {op: set, by: service, key: a.b.c, value: "uint8:1"}]'
"$cmapsim" replay --corosync "$work/plan.yaml" 2>&1 | grep -q -- '--corosync: .*only the simulated' ||
  ((PIPESTATUS[1] == 0)) || fail 'replay --corosync is simulated'

test_case 'what does not start'

{ configuration knet alpha; printf 'totem {\n  token: soon\n}\n'; } >"$work/wrong.conf"
run 2 --corosync --config="$work/wrong.conf" -- true
says 'Value of key "totem.token" is expected to be integer'
run 2 --corosync=/bin/false -- true
says 'corosync on node1 ended with exit status 1'
run 2 --corosync -- sh -c 'kill -SEGV "$(cat /run/corosync.pid)"; sleep 1'
says 'corosync on node1 ended with Segmentation fault'
printf '#!/bin/sh\nwhile :; do :; done\n' >"$work/spins"
chmod +x "$work/spins"
run 2 --corosync="$work/spins" --cpu-limit=1s -- true
says 'corosync never became ready'
run 2 --corosync=/nonexistent -- true
says '--corosync=/nonexistent: No such file or directory'

test_case 'the same calls in each run, also beside busy processes'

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

finish
