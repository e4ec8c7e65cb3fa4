#!/usr/bin/env bash
# Tests clusters with a CIB: the examples, faults of resources, and what is refused.
set -uo pipefail

# shellcheck source=tools/tests/cluster/cluster_testing.sh
source tools/tests/cluster/cluster_testing.sh

# helps CHANGE
helps() {
  says "$1"
  says 'tried, and it helps'
}

test_case 'the examples'

call 1 cluster "$examples/fence-race.yaml" --trace="$work/race.trace"
in_order 'vip starts on alpha' 'alpha fences beta' 'beta fences alpha' '! fencing.all-off/race'
says 'fence_cmapsim replaces the agents of ipmi-alpha (fence_ipmilan)'
first=$out
call 1 cluster "$examples/fence-race.yaml"
[[ $out == "$first" ]] || fail "$last" 'differs from the first run'
call 0 report "$work/race.trace"
for words in '>alpha fences beta</text>' '>beta fences alpha</text>' 'off: fenced by beta' '>down<' '>DC<' 'cut: beta'; do
  prints "$words"
done
call 1 cluster "$examples/fence-loop.yaml"
in_order 'beta boots' 'beta fences alpha' 'alpha boots' 'alpha fences beta' '! fencing.loop'
helps 'wait_for_all: 1'
call 0 cluster "$examples/diskless-sbd.yaml"
in_order 'beta quorate: beta' 'alpha is off: reset by its' 'beta considers alpha fenced' 'vip starts on beta'
call 1 cluster "$examples/rejoined-node.yaml"
in_order 'heal:' 'considers alpha fenced' '! resource.once/running/rejoined' 'alpha is off'
says 'known pacemaker defect'
call 0 cluster "$examples/sbd-disk.yaml"
says 'msgwait is assumed to be'
in_order 'repair:' 'beta is off: reset by its watchdog' 'alpha fences beta: reboot, with sbd' 'vip starts on alpha'
call 0 cluster "$examples/promotable.yaml"
in_order 'stop: gamma' 'db is demoted on gamma' 'db is promoted on' 'gamma corosync exits' 'fences beta'
says 'downtime: data '

test_case "sbd's message on the disk resets a node that still runs"

with_cib 0 "$examples/sbd-disk.xml" 'steps: [{after: 1s, cut: beta}]'
in_order 'alpha fences beta' 'beta is off: reset locally by sbd'

test_case 'a node that is back before msgwait is over hears that it was fenced, unless sbd starts later'

for delay in no yes; do
  boot=5s with_cib "$([[ $delay == no ]] && echo 1 || echo 0)" "$examples/sbd-disk.xml" "sbd: {SBD_DELAY_START: $delay, msgwait: 40}
steps: [{after: 1s, reset: beta}]"
  [[ $delay == no ]] || continue
  in_order 'beta ! program.exit/pacemakerd' 'allegedly just fenced'
  says 'beta stays out of the cluster'
  helps 'SBD_DELAY_START="'
  [[ $out$err != *dbgsym* && $err != *--gdb* ]] || fail "$last" 'debugs a fault of the configuration' "$out$err"
done

test_case "a disk that is slower than sbd's timeouts"

with_cib 1 "$examples/sbd-disk.xml" 'sbd: {SBD_PACEMAKER: "no"}
steps: [{after: 1s, slow: /dev/disk/by-id/scsi-sbd, by: 3s}]'
helps 'SBD_WATCHDOG_TIMEOUT="12"'

test_case 'two nodes without two_node, and a fence device that takes only the storage away'

cluster 1 "nodes: [alpha, beta]
$quick
cib: $examples/fence-race.xml
steps: [{after: 1s, kill: alpha}]"
prints '! resource.nowhere/no-quorum: vip is not running anywhere'
helps 'two_node: 1'
sed 's/fence_ipmilan/fence_scsi/' "$examples/fence-race.xml" >"$work/scsi.xml"
with_cib 0 scsi.xml 'steps: [{after: 1s, cut: beta}]'
in_order 'from the storage, with' 'reservation key was removed'
[[ $out != *'is off'* ]] || fail "$last" 'a node is off' "$out"

test_case "a stop that hangs leads to fencing, and a fence device can share its node's power"

with_cib 0 "$examples/fence-race.xml" 'resources: {vip: {runs_on: beta}}
steps: [{hang: vip, operation: stop, on: alpha}, {after: 1s, fail: vip}]'
in_order 'vip fails on alpha' 'the monitor operation of vip on alpha fails: not running' 'Timed Out' 'fences alpha'
with_cib 1 "$examples/fence-race.xml" 'resources: {ipmi-alpha: {host: alpha}}
steps: [{after: 1s, kill: alpha}]'
in_order 'the device does not answer' '! fencing.fails' '! resource.nowhere/fencing'
says 'what happened: fencing of alpha fails'

test_case 'without fencing a resource runs twice; a real agent runs, and its password stays hidden'

sed -e 's/"stonith-enabled" value="true"/"stonith-enabled" value="false"/' -e 's/$/\r/' \
  -e 's/provider="heartbeat" type="IPaddr2"/provider="pacemaker" type="Dummy"/' \
  -e 's/name="ip" value="10.0.0.100"/name="passwd" value="hunter22"/' -e 's/pacemaker-3.9/pacemaker-9.9/' \
  -e 's/options-cluster/cib-bootstrap-options/' "$examples/fence-race.xml" >"$work/unfenced.xml"
with_cib 1 unfenced.xml 'resources: {vip: {agent: real}}
steps:
  - {run: ls -R /run, prints: Dummy-vip.state}
  - {run: cibadmin -Q, prints: passwd}
  - {after: 1s, cut: beta}' -v --trace="$work/unfenced.trace"
prints '! resource.once/running: vip runs on alpha beta'
says 'pcs property set stonith-enabled=true'
helps 'pcmk_delay_base=10s'
[[ $out != *command.expected* ]] || fail "$last" "$out"
says 'the installed pacemaker does not have the schema pacemaker-9.9'
! grep -e hunter22 -e example-secret "$work/out" "$work/err" "$work/unfenced.trace" || fail "$last" 'shows a password'

test_case 'pcs and crm accept the fence agent'

with_cib 0 "$examples/fence-race.xml" 'steps:
  - {run: pcs stonith create one fence_cmapsim pcmk_host_list=alpha delay=3, status: 0}
  - {after: 5s, run: crm configure primitive two stonith:fence_cmapsim params host=beta, status: 0}
  - {after: 10s, run: stonith_admin --list-registered, prints: 4 fence devices}'

test_case 'why a resource runs nowhere; ping; a DC that loses its corosync'

ban='<constraints><rsc_location id="not-beta" rsc="vip" node="beta" score="-INFINITY"/></constraints>'
sed "s|<constraints/>|$ban|" "$examples/fence-race.xml" >"$work/banned.xml"
with_cib 0 banned.xml 'hosts: [{name: gateway, address: 10.0.0.254}]
steps:
  - {run: ping -q -c 1 10.0.0.254, status: 0}
  - {after: 1s, kill: gateway}
  - {after: 2s, run: ping 10.0.0.254 -w 2, status: 1}
  - {after: 5s, fail: vip, operation: start}
  - {after: 6s, fail: vip}'
in_order 'it failed on alpha' 'not-beta)'
says 'respond even if their node is dead'
with_cib 1 unfenced.xml 'steps: [{after: 1s, run: pkill -9 -x corosync, on: alpha}]'
[[ $out != *crm_simulate* ]] || fail "$last" "$out"

test_case 'what cannot be judged'

# Without crm_simulate's answer nobody knows whether a resource that is down could run.
with_cib 2 banned.xml 'files: {/usr/sbin/crm_simulate: {text: "#!/bin/sh\nexit 1\n", mode: 755}}
steps: [{after: 5s, fail: vip, operation: start}, {after: 6s, fail: vip}]'
says_last 'resource placement is not judged'

sed "s|^cib: |&$examples/|" "$examples/fence-loop.yaml" >"$work/loop.yaml"
printf 'allow: fencing.loop\nresources: {vip: {runs_on: beta}}\n' >>"$work/loop.yaml"
call 2 cluster "$work/loop.yaml"
says_last 'resource placement is not judged'

sed 's/name="monitor" interval="10s"/& speed="3"/' "$examples/fence-race.xml" >"$work/invalid.xml"
with_cib 2 invalid.xml ''
says "invalid.xml:$(grep -n speed "$work/invalid.xml" | cut -d : -f 1): the CIB does not match the installed pacemaker"
sed '/class="stonith"/,/<\/primitive>/d' "$examples/fence-race.xml" >"$work/no-device.xml"
with_cib 1 no-device.xml ''
prints '! resource.nowhere/no-fence-device'
says 'no STONITH resources'
helps 'pcs stonith create pdu'
says_last 'pacemaker did not start any resource'
cluster 2 "nodes: [a, b]
cib: $examples/fence-race.xml"
says 'the node names in the CIB (such as "alpha") do not match'

finish
