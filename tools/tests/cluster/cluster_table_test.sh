#!/usr/bin/env bash
# Tests that the table's status, verdicts, causes and advice are true of the user's files.
set -uo pipefail

# shellcheck source=tools/tests/cluster/cluster_testing.sh
source tools/tests/cluster/cluster_testing.sh

# configuration NODES QUORUM_LINE: prints a corosync.conf.
configuration() {
  local names=(alpha beta gamma) i
  printf '%s\n' 'totem {' 'version: 2' 'transport: udpu' 'token: 1000' '}' \
    'quorum {' 'provider: corosync_votequorum' "$2" '}' 'nodelist {'
  for ((i = 1; i <= $1; ++i)); do
    printf 'node {\nname: %s\nnodeid: %s\nring0_addr: 10.0.0.%s\n}\n' "${names[i - 1]}" "$i" "$i"
  done
  echo '}'
}
# pairs NAME=VALUE...
pairs() {
  local pair
  for pair; do echo "<nvpair id='${pair%%=*}' name='${pair%%=*}' value='${pair#*=}'/>"; done
}
# cib RESOURCES PROPERTY=VALUE...: writes cib.xml.
cib() {
  echo "<cib validate-with='pacemaker-3.9' epoch='1' num_updates='0' admin_epoch='0'><configuration>
    <crm_config><cluster_property_set id='cib-bootstrap-options'>$(pairs "${@:2}")</cluster_property_set>
    </crm_config><nodes/><resources>$1</resources><constraints/></configuration></cib>" >"$work/cib.xml"
}
# device AGENT [ELEMENTS]
device() { echo "<primitive id='fence' class='stonith' type='$1'>${2:-}</primitive>"; }
# plan STATUS FIELDS OPTION...: runs two nodes with cib.xml.
plan() { cluster "$1" $'configuration: two.conf\ncib: cib.xml\n'"$2" "${@:3}"; }
# prints_wrapped TEXT: as `prints`, but a line break counts as a space.
prints_wrapped() { must_have 'in the output' "$(tr -s '\n ' ' ' <<<"$out")" "$1"; }
# row STATUS NUMBER FILE_OR_OPTION...
row() { call "$1" cluster --runs=1 --shard="$2/99" --findings="$work/rows" "${@:3}"; }

vip="<primitive id='vip' class='ocf' provider='heartbeat' type='IPaddr2'/>"
configuration 2 'two_node: 1' >"$work/two.conf"
configuration 3 '' >"$work/three.conf"
two=("$work/two.conf" "$work/cib.xml")

test_case 'the status'

# A program that ends when a link is down stands for a defect on such links.
cat >"$work/partial.yaml" <<'END'
cmapsim: 1
nodes: [alpha, beta, gamma]
talk: none
corosync: {totem.token: 1000}
programs: ['sleep 5; until corosync-cfgtool -s | grep -q disconnected; do sleep 1; done; exit 3']
END
partial=(--each-failure "$work/partial.yaml" --json="$work/partial.json" --junit="$work/partial.xml")
row 0 10 "${partial[@]}"
in_order 'alpha loses beta' program.exit 'knows of no configuration change' 'only with --strict'
grep -q '<system-out>program.exit' "$work/partial.xml" || fail "$last" 'JUnit lacks the finding'
[[ $(jq '.[0].rows[0] | .has_finding and .needs_strict' "$work/partial.json") == true ]] ||
  fail "$last" 'JSON lacks the finding'
row 1 10 "${partial[@]}" --strict
row 1 3 "${partial[@]}"
sed -i 's/exit 3/kill -SEGV $$/' "$work/partial.yaml"
row 1 10 "${partial[@]}"

cib "$(device fence_apc_snmp)$vip"
# The caller's PATH does not reach a row, even one with commands.
for more in '' /a:/b:/c:; do
  PATH=$more$PATH HOME=/home$more row 0 8 "${two[@]}"
  prints 'goes to standby and back'
  cp "$work"/rows/*/*standby*.trace "$work/${#more}.trace"
done
same_files 'depends on the environment' "$work/0.trace" "$work/9.trace"

cib "$(device fence_apc_snmp)$vip" cluster-recheck-interval=5s
plan 0 'resources: {fence: {host: alpha}}
allow: [fencing.fails, resource.nowhere]
steps: [{after: 1s, kill: alpha}]'

test_case 'verdicts and advice'

cib "$(device fence_scsi "<meta_attributes id='m'>$(pairs provides=unfencing)</meta_attributes>")$vip"
plan 0 'steps: [{after: 1s, freeze: beta, for: 10s}]'
says 'beta stays fenced from the storage'

# The command of the advice brings the service back.
cib "$(device fence_apc_snmp)$vip"
plan 0 'resources: {fence: {host: alpha}, vip: {runs_on: beta}}
steps: [{after: 1s, kill: alpha}, {settled: true, run: stonith_admin --confirm=alpha, on: beta}]'

# beta's permanent score forbids its promotion.
cib "<clone id='both'><meta_attributes id='m'>$(pairs promotable=true)</meta_attributes>${vip/vip/db}</clone>" \
  stonith-enabled=false
sed -i "s|<nodes/>|<nodes><node id='1' uname='alpha'/><node id='2' uname='beta'><instance_attributes \
  id='n'>$(pairs master-db=-1)</instance_attributes></node></nodes>|" "$work/cib.xml"
row 0 99 "${two[@]}"
says 'beta has the promotion score master-db=-1'
prints_wrapped 'db can be promoted only on alpha'

test_case 'causes'

cib "<group id='site'>${vip%/>}><meta_attributes id='m'><nvpair id='own' name='is-managed' value='true'/>
  </meta_attributes></primitive><meta_attributes id='n'>$(pairs is-managed=false)</meta_attributes>
  </group>${vip/vip/other}" stonith-enabled=false
row 0 1 "${two[@]}"
prints_wrapped 'it is unmanaged, because site has is-managed=false'

cib "$vip" stonith-watchdog-timeout=4
row 1 1 "$work/three.conf" "$work/cib.xml"
in_order 'after logging' 'too short' 'worst problem: even without a failure' \
  'remedy.watchdog-timeout' 'it helps'

printf '%s\n' '==Dumping header on disk /dev/sdb' 'Timeout (watchdog) : 10' 'Timeout (msgwait)  : 20' >"$work/dump"
cib "$(device fence_sbd)$vip" stonith-timeout=10s
row 1 1 "${two[@]}" "$work/dump"
prints_wrapped 'takes at least 20 s'
in_order 'remedy.fence-timeout' msgwait 'stonith-timeout=29s' 'it helps'
call 2 cluster "$work/three.conf" "$work/dump" --strict --runs=1 --shard=1/99 --findings="$work/rows"
says 'dump has no effect'

printf 'service {\nname: pacemaker\n}\nmine {\nname: x\n}\ntotme {\ntoken: 1\n}\n' | cat "$work/three.conf" - >"$work/old.conf"
row 0 1 "$work/old.conf"
says 'service.name has no effect: only corosync 1'
says 'use totem.token'
[[ $err != *nodelist.node.name* ]] || fail "$last" 'suggests a setting of another section' "$err"

finish
