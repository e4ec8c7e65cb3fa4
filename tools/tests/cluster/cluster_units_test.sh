#!/usr/bin/env bash
# Tests that the services of a node start again as their systemd units say.
set -uo pipefail

# shellcheck source=tools/tests/cluster/cluster_testing.sh
source tools/tests/cluster/cluster_testing.sh

# with_device STEPS
with_device() {
  cluster 0 "nodes: [a, b]
talk: none
corosync:
  totem: {transport: udpu, token: 1000}
  quorum: {device: {model: net, votes: 1, net: {host: 10.0.5.5, tls: 'off', algorithm: ffsplit}}}
steps:
$1"
}

test_case 'qdevice brings its corosync back, but not after stop'
# qnetd comes back only after a bad signal.
with_device '  - {after: 3s, kill_corosync: a}
  - {after: 3s, run: pkill -KILL corosync-qnetd, on: qnetd}
  - {after: 6s, run: pgrep -x corosync, on: a, status: 0}
  - {after: 6s, run: pkill -TERM corosync-qnetd, on: qnetd, status: 0}
  - {after: 7s, stop: a}
  - {after: 12s, run: pgrep corosync, on: a, status: 1}
  - {after: 12s, run: pgrep corosync-qnetd, on: qnetd, status: 1}'

test_case 'five starts in ten seconds are the limit'
with_device '  - {after: 1s, run: "for i in 1 2 3 4; do pkill -KILL corosync-qnetd; sleep 1; done", on: qnetd}
  - {after: 6s, run: pkill -KILL corosync-qnetd, on: qnetd, status: 0}
  - {after: 8s, run: pgrep corosync-qnetd, on: qnetd, status: 1}'

test_case 'a pacemaker that outlasts its stop timeout is not killed, and the shutdown goes on'
sed '/uname="beta"/d' "$examples/fence-race.xml" >"$work/alone.xml"
cluster 0 "nodes: [alpha]
corosync: {totem.transport: udpu, totem.token: 30000}
cib: alone.xml
steps:
  - {after: 1s, run: pkill -STOP pacemakerd}
  - {wait: 1s, stop: alpha}
  - {wait: 1805s, run: pgrep -x pacemakerd, status: 0}
  - {run: pgrep -x corosync, status: 1}"

test_case 'a start of sbd that outlasts its timeout keeps the node out'
boot=5s with_cib 0 "$examples/sbd-disk.xml" "sbd: {SBD_DELAY_START: 20, TimeoutStartSec: 15s}
steps: [{after: 1s, reset: beta}]"
in_order 'beta stays out of the cluster: systemd aborts the start of sbd' 15s
says 'timeout.conf, under [Service], set TimeoutStartSec=29'
says 'tried, and it helps'

finish
