#!/usr/bin/env bash
# Tests the network between the nodes of a cluster: what TCP, UDP and knet see of cuts, of power
# failures and of Ethernet.
set -uo pipefail

# shellcheck source=tools/tests/cluster/cluster_testing.sh
source tools/tests/cluster/cluster_testing.sh

peer='python3 tools/tests/cluster/network_peer.py'
# with_server PLAN: the node a has the clients, and the host h serves.
with_server() {
  cluster 0 "nodes: [a]
hosts: [{name: h, programs: $peer serve}]
$quick
talk: none
$1"
}

test_case 'TCP waits behind a cut, and tries again 0.2, 0.4, 0.8 ... seconds after it has sent'

with_server "until: 13s
steps:
  - {after: 1s, run: $peer h keepalive user_timeout much silent late impatient}
  - {after: 1500ms, cut: h}
  - {after: 7500ms, heal: all}"
prints 'impatient: ETIMEDOUT after 4.0'
prints 'user_timeout: ETIMEDOUT after 4.4'
prints 'keepalive: ETIMEDOUT after 5.0'
prints 'much: 100000 after 7.4'
prints 'late: 7000 after 9.0'
prints 'silent: nothing after 10.0'

test_case 'a node without power says nothing, and knows no connection when it is back'

with_server "until: 13s
steps:
  - {after: 1s, run: $peer h keepalive much silent late}
  - {after: 1500ms, kill: h}
  - {run: $peer h closed_port}
  - {after: 4500ms, start: h}"
prints 'closed_port: nothing after 1.0'
prints 'keepalive: ECONNRESET after 4.0'
prints 'much: ECONNRESET after 4.2'
prints 'late: 7000 after 5.0'
prints 'silent: nothing after 10.0'

with_server "latency: 400ms
steps: [{after: 1s, run: $peer h ping}, {after: 1100ms, kill: h}, {start: h}]"
prints 'ping: nothing after 1.0'

test_case 'datagrams'

datagrams="jitter: 1ms
steps: [{after: 1s, run: $peer h sizes closed_port order, status: 0}]"
with_server "$datagrams"
prints "sizes: [4000, 4000, 1472, 'EMSGSIZE', 1500]"
prints 'closed_port: ECONNREFUSED after 0.0'
prints 'order: changed'
with_server "ordered: true"$'\n'"$datagrams"
prints 'order: kept'

test_case 'only links that keep the order oblige a cluster to come back'

restless='jitter: 100us
steps: [{run: pkill -STOP -x corosync, on: b}]'
pair 0 "$restless"
says_last 'reorders'
pair 1 "ordered: true"$'\n'"$restless"

test_case "knet hears of a closed port, finds Ethernet's MTU, and starts before its interface is up"

cluster 0 'nodes: [a, b]
talk: none
steps: [{after: 1s, run: pkill -KILL -x corosync, on: b}]' -v
# Without ICMP it takes the timeout of its pings, which is some seconds.
grep -Eq '^1\.[0-9]+ a > .*link: 0 is down' <<<"$out" || fail "$last" 'the link stays up' "$out"

for family in 'ipv4 10.0.0. 1446' 'ipv6 fd00:: 1426'; do
  read -r version network mtu <<<"$family"
  {
    printf '%s\n' 'totem {' 'version: 2' 'cluster_name: c' "ip_version: $version" 'token: 1000' '}' \
      'quorum {' 'provider: corosync_votequorum' '}' 'nodelist {'
    for id in 1 2; do
      printf '%s\n' 'node {' "name: n$id" "nodeid: $id" "ring0_addr: $network$id" '}'
    done
    echo '}'
  } >"$work/corosync.conf"
  cluster 0 'configuration: corosync.conf
talk: none
steps: [{after: 2s, kill: n2}, {down: n2}, {start: n2}, {after: 5s, heal: all}, {mtu: 1500, optional: true}]' -v
  in_order "Global data MTU changed to: $mtu" 'heal: all' 'n2 quorate: n1 n2'
  [[ $err != *'not judged'* ]] || fail "$last" "$err"
done

finish
