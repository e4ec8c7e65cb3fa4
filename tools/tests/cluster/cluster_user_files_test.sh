#!/usr/bin/env bash
# Tests that users' files keep their meaning: archives, older and newer software, and stand-ins.
# shellcheck disable=SC2016 # perl expands its own variables
set -uo pipefail

# shellcheck source=tools/tests/cluster/cluster_testing.sh
source tools/tests/cluster/cluster_testing.sh
cd "$work" || exit 2

# pairs KIND NAME=VALUE...: a set of attributes, whose ids follow from its pairs.
pairs() {
  local id=${2//[^a-zA-Z0-9]/} pair
  echo "<$1 id='$id'>"
  for pair in "${@:2}"; do echo "<nvpair id='$id-${pair%%=*}' name='${pair%%=*}' value='${pair#*=}'/>"; done
  echo "</$1>"
}
# cib PROPERTIES RESOURCES CONSTRAINTS [SECTIONS [STATUS]]
cib() {
  echo "<cib validate-with='pacemaker-3.9'><configuration><crm_config>$1</crm_config>
    <nodes><node id='167772161' uname='alpha'/><node id='167772162' uname='beta'/></nodes>
    <resources>$2</resources><constraints>$3</constraints>${4-}</configuration><status>${5-}</status></cib>"
}
# primitive ID AGENT [INSIDE]: with a monitor.
primitive() {
  echo "<primitive id='$1' class='ocf' provider='${2%:*}' type='${2#*:}'>${3-}
    <operations><op id='$1-m' name='monitor' interval='2s'/><op id='$1-p' name='monitor' interval='3s' role='Promoted'/></operations></primitive>"
}
# prefers ID ATTRIBUTE
prefers() {
  echo "<rsc_location id='$1-$2' rsc='$1'><rule id='$1-$2-r' score='2000'>
    <expression id='$1-$2-e' attribute='$2' operation='eq' value='1'/></rule></rsc_location>"
}
unfenced=$(pairs cluster_property_set fencing-enabled=false no-quorum-policy=fenced colour=red placement-strategy=suicide)

test_case 'a report of corosync 2 and pacemaker 3, with a ticket, attributes and a rule on a class'

mkdir -p report/{alpha,beta}
printf '%s\n' 'totem {' 'version: 2' 'transport: udpu' 'rrp_mode: passive' '}' 'nodelist {' 'node {' \
  'ring0_addr: 10.0.0.1' 'ring1_addr: 10.1.0.1' '}' 'node {' 'ring0_addr: 10.0.0.2' 'ring1_addr: 10.1.0.2' '}' '}' \
  >report/beta/corosync.conf
ln -s "$examples/shop.conf" report/alpha/corosync.conf
cib "$unfenced" "$(primitive vip a:b)$(primitive web a:c)<primitive id='app' class='systemd' type='app'/>" \
  "<rsc_ticket id='t' rsc='vip' ticket='site'/>$(prefers vip kept)$(prefers web planned)$(prefers app lost)" \
  "<op_defaults><meta_attributes id='d'><rule id='d-r' score='INFINITY'><rsc_expression id='d-e' class='systemd'/></rule>
    <nvpair id='d-t' name='timeout' value='100s'/></meta_attributes></op_defaults>" \
  "<node_state id='167772162' uname='beta'><transient_attributes id='2'>$(pairs instance_attributes kept=1 standby=on)</transient_attributes></node_state>
    <tickets><ticket_state id='site' granted='true'/></tickets>" >report/alpha/cib.xml
tar -cjf report.tar.bz2 report
cluster 0 'configuration: report.tar.bz2
cib: report
attributes: {beta: {planned: 1}}
corosync: {quorum.two_node: 1}
resources: {vip: {runs_on: beta}, web: {runs_on: beta}}
steps: [{slow: app, by: 25s, operation: stop}, {stop: alpha}]'
for words in 'using "report/beta/corosync.conf"' 'using "alpha/cib.xml"' 'is a corosync 2 configuration' 'node attribute lost,' \
  'ignores the property "colour"' 'ignores the value "fenced"' 'the simulation ignores standby' 'app moves to beta'; do
  says "$words"
done
says 'kept, whose value is taken from'
says 'ignores the value "suicide" of placement-strategy'
[[ $err != *'attribute planned,'* && $err != *'but with the real agents'* ]] || fail "$last" 'has a wrong note' "$err"

bzip2 -c report/alpha/cib.xml >pe-input-1.bz2
call 2 cluster pe-input-1.bz2
says 'corosync.conf is missing'
call 2 cluster report.tar.bz2 pe-input-1.bz2 --trace=t
says 'applies to a single plan'
python3 -m zipfile -c report.zip report/beta
call 2 cluster report.zip --trace=t
says 'applies to a single plan'
mkdir old && printf 'totem {\n  interface {\n    mcastaddr: 239.0.0.1\n  }\n}\n' >old/corosync.conf
tar -cf old.tar old
call 2 cluster old.tar
says 'old.tar:old/corosync.conf:3: missing nodelist'
says 'together with the archive'
head -c 17M /dev/zero >report/beta/cib.xml
tar -czf large.tgz report
call 2 cluster large.tgz
says 'large.tgz: "report/beta/cib.xml" is too large; the limit is 16 MiB'
head -c 300 report.tar.bz2 >cut.tar.bz2
call 2 cluster cut.tar.bz2
says 'cut.tar.bz2: cannot be unpacked'
printf 'Cluster Name: web\nResources:\n' >pcs.txt
call 2 cluster "$examples/shop.conf" pcs.txt
says 'pcs cluster cib'

test_case 'two agents that get one stand-in; a resource that bans itself'

cib "$unfenced" "<primitive id='one' class='systemd' type='x'/><primitive id='two' class='lsb' type='x'/>
    $(primitive flag pacemaker:attribute)" "$(prefers flag opa-flag | sed 's/2000/-INFINITY/')" \
  "<op_defaults><meta_attributes id='d'><rule id='d-r' score='INFINITY'><rsc_expression id='d-e' class='lsb'/></rule>
    <nvpair id='d-t' name='timeout' value='100s'/></meta_attributes></op_defaults>" >loop.xml
with_cib 2 loop.xml ''
says 'the results for one may be wrong'
says 'but with the real agents'
in_order 'flag starts' 'flag stops' 'flag starts'
says_last 'keeps starting or promoting flag'

test_case 'stand-ins'

hana() {
  echo "<master id='$1-clone'>$(primitive "$1" suse:SAPHana "$(pairs instance_attributes "${@:2}" | sed "s/id='/&$1/")")</master>"
}
cib "$unfenced" "$(hana takeover PREFER_SITE_TAKEOVER=true)$(hana local SID=A)
    $(hana registers AUTOMATED_REGISTER=true PREFER_SITE_TAKEOVER=true)
    <master id='db-clone'>$(primitive db a:db)</master><master id='given-clone'>$(primitive given a:db)</master>
    $(primitive uplink pacemaker:ping "$(pairs instance_attributes host_list=gateway failure_score=1)")
    $(primitive ers heartbeat:SAPInstance "$(pairs instance_attributes IS_ERS=true InstanceName=AB1_ERS10_x)")" \
  "$(for id in takeover-clone local-clone registers-clone db-clone given-clone uplink ers; do
    echo "<rsc_location id='$id-home' rsc='$id' node='alpha' score='1'/>"
  done)" >agents.xml
with_cib 0 agents.xml 'hosts: [gateway]
resources:
  takeover: {promoted_on: beta, runs_on: beta}
  local: {promoted_on: alpha}
  registers: {promoted_on: beta, runs_on: [alpha, beta]}
  given: {scores: {alpha: 1, beta: 50}, promoted_on: beta}
  uplink: {runs_on: beta}
steps:
  - {run: attrd_updater --query --name=runs_ers_AB1, prints: value="1"}
  - {after: 1s, cut: alpha, and: gateway}
  - {fail: takeover, on: alpha}
  - {fail: local, on: alpha}
  - {fail: registers, on: alpha}
  - {fail: db}'
says ' (assumed)'
says 'the promotion scores of db are guessed'
says 'takeover is promoted on beta, and stopped on alpha'
says 'local comes back on alpha;'

test_case 'an old fail count; a killed pacemakerd; attributes that a stop deletes; a monitor that is due'

cib "$unfenced" "$(primitive vip a:b "$(pairs meta_attributes migration-threshold=2)")
    $(primitive uplink pacemaker:ping "$(pairs instance_attributes host_list=x dampen=0)")
    <primitive id='pdu' class='stonith' type='fence_x'>
      <operations><op id='pdu-m' name='monitor' interval='90s' timeout='2s'/></operations></primitive>" '' '' \
  "<node_state id='1' uname='alpha'><transient_attributes id='1'>$(pairs instance_attributes fail-count-vip=2)</transient_attributes></node_state>" >old.xml
with_cib 0 old.xml 'hosts: [rack]
resources: {vip: {runs_on: []}, pdu: {host: rack}}
steps:
  - {after: 1s, run: pkill -KILL -x pacemakerd, on: all}
  - {settled: true, stop: beta}
  - {settled: true, run: "crm_resource --ban -r uplink -N alpha"}
  - {settled: true, run: "! cibadmin -Q -o status | grep pingd", status: 0}
  - {kill: rack}'
says 'status has a fail count for vip on alpha'
says 'vip needs a cleanup on alpha'
says 'pdu needs a cleanup on alpha'
prints 'crm_resource --cleanup --resource=vip'

test_case 'multicast; links that begin with 1, and are not in their order'

sed 's/transport: .*//; s/version: 2/&\n transport: udp\n interface {\n ttl: 2\n }/; /crypto_\|secauth/d' "$examples/shop.conf" >udp.conf
cluster 0 'configuration: udp.conf'
says 'totem.transport to udpu'
sed -E 's/ring0_addr: 10.0.0.(.)/ring3_addr: 10.3.0.\1\n ring1_addr: 10.1.0.\1/' "$examples/shop.conf" >links.conf
cluster 0 'configuration: links.conf
steps:
  - {after: 1s, cut: alpha, ring: 3}
  - {after: 20s, run: corosync-cmapctl -m stats -g stats.knet.node2.link3.connected, prints: "= 0"}
  - {run: corosync-cmapctl -m stats -g stats.knet.node2.link1.connected, prints: "= 1"}'

test_case 'the file of one node; a heuristic needs each target'

printf '%s\n' '; as pcs writes it' 'SBD_OPTS="-n alpha"' 'SBD_WATCHDOG_TIMEOUT=5s' 'OTHER=1' >sbd
with_cib 0 "$examples/sbd-disk.xml" 'sbd: sbd
hosts: [one, two]
steps:
  - {kill: two}
  - {run: "fence_cmapsim -o off -n beta --method=ping --ping_targets=one,two", status: 1}
  - {run: "fence_cmapsim -o off -n beta --method=ping --ping_targets=one,two --ping_maxfail=1", status: 0}
  - {after: 1s, kill: beta}'
prints 'alpha considers beta fenced'

test_case "names of IPv6, Proxmox's watchdog, and the call of Debian 13's libaio"

sed -E 's/ring0_addr: 10.0.0.(.)/ring0_addr: host\1/; s/version: 2/&\n ip_version: ipv6/' "$examples/shop.conf" >six.conf
cluster 0 'configuration: six.conf
watchdog: 60s
boot: never
disks: /dev/sdb
steps:
  - {run: getent hosts host2, prints: "fd00::2"}
  - {run: "perl -e '\''$c = pack(q(Q), 0); $t = pack(q(QQ), 0, 0); syscall(206, 1, $c); exit syscall(333, unpack(q(Q), $c), 0, 1, $t, $t, 0)'\''", status: 0}
  - {after: 1s, freeze: alpha, for: 8s}
  - {after: 20s, freeze: beta, for: 12s}'
says 'what happened: beta is reset by its watchdog; quorate'

finish
