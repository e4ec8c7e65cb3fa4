#!/usr/bin/env bash
# Tests what a cluster with a CIB says about fencing, and about resources that end up stopped.
set -uo pipefail

# shellcheck source=tools/tests/cluster/cluster_testing.sh
source tools/tests/cluster/cluster_testing.sh
tells() { must_have 'in the output' "$(tr -s '\n ' ' ' <<<"$out")" "$1"; }

test_case 'each resource has another reason'

primitives() { printf '<primitive id="%s" class="ocf" provider="heartbeat" type="Dummy"/>' "$@"; }
with_meta() {
  primitives "$1" | sed "s|/>|><meta_attributes id=\"$1-m\"><nvpair id=\"$1-set\" name=\"$2\" value=\"$3\"/></meta_attributes></primitive>|"
}
sed -e "s|</resources>|$(with_meta spare target-role Stopped)$(with_meta frail migration-threshold 1)&|" \
  -e "s|</resources>|$(primitives near later far ticketed)<group id=\"pair\">$(primitives first second)</group>$(primitives last)&|" \
  -e 's|<constraints/>|<constraints>\
    <rsc_location id="home" rsc="vip" node="alpha" score="50"/>\
    <rsc_colocation id="with-vip" rsc="near" with-rsc="vip" score="INFINITY"/>\
    <rsc_colocation id="not-with-last" rsc="far" with-rsc="last" score="-INFINITY"/>\
    <rsc_order id="after-vip" first="vip" then="later"/>\
    <rsc_ticket id="by-ticket" rsc="ticketed" ticket="site"/></constraints>|' "$examples/fence-race.xml" >"$work/many.xml"
with_cib 0 many.xml 'steps:
  - {run: crm_resource --ban -r vip -N alpha; crm_resource -r first --meta -p target-role -v Stopped}
  - {after: 1s, run: crm_attribute -N beta -n standby -v on}
  - {fail: ipmi-beta}
  - {after: 5s, run: crm_resource --fail -r frail -N alpha}'
tells 'spare stays stopped: it has target-role=Stopped (spare-set)'
tells 'frail is not running anywhere: it failed on alpha (frail-set)'
tells 'vip is not running anywhere: it is banned on alpha (cli-ban-vip-on-alpha), standby is set on beta (nodes-2-standby)'
tells 'near is not running anywhere: it must run with vip, which is not running on alpha (with-vip)'
tells 'far is not running anywhere: it must not run with last, which is running on alpha (not-with-last)'
tells 'later is not running anywhere: it is waiting for vip on alpha (after-vip)'
tells 'ticketed is not running anywhere: the ticket site is not granted (by-ticket)'
tells 'first is not running anywhere: it has target-role=Stopped (first-meta_attributes-target-role)'
tells 'second is not running anywhere: it depends on first, which is not running on alpha (pair)'
says 'the fence device ipmi-beta is stopped'
says 'ipmi-beta needs a cleanup on alpha'

test_case "a failed start does not count after a cleanup, and a node's leave is timed"

with_cib 0 "$examples/fence-race.xml" 'steps:
  - {fail: vip, operation: start}
  - {fail: vip}
  - {after: 15s, repair: vip}
  - {run: crm_resource -r vip --meta -p target-role -v Stopped; crm_resource --cleanup}
  - {after: 20s, stop: beta}' --clause='[rm]*'
tells 'vip is not running anywhere: it has target-role=Stopped'
says 'members.prompt, members.stable, members.return'

test_case 'pacemaker declines a request to fence, which then excuses nothing'

with_cib 1 "$examples/fence-race.xml" 'steps:
  - {run: crm_attribute -n maintenance-mode -v true}
  - {after: 2s, run: attrd_updater -N alpha -n terminate -U true}
  - {after: 4s, run: attrd_updater -N alpha -n terminate -D}
  - {after: 6s, run: crm_attribute -n maintenance-mode -D}
  - {after: 12s, cut: beta}'
in_order 'alpha wants to fence alpha' 'alpha does not fence alpha: pacemaker is not managing' \
  '! fencing.all-off/race'

test_case 'a healthy node may be fenced on request'

for command in 'stonith_admin -B beta' 'sbd message beta reset' 'attrd_updater -N beta -n terminate -U true'; do
  with_cib 0 "$examples/sbd-disk.xml" "steps: [{run: $command}]"
  prints 'beta is off'
done

test_case 'a command on a killed node does not revive the fence device that depends on it'

with_cib 1 "$examples/fence-race.xml" 'resources: {ipmi-alpha: {host: alpha}}
steps: [{after: 1s, kill: alpha}, {after: 2s, run: "true"}]'
prints '! fencing.fails'

test_case 'a harmless command does not explain a monitor that the plan makes fail'

sed 's/name="monitor" interval="10s"/name="monitor" interval="2s" on-fail="fence"/' "$examples/fence-race.xml" >"$work/fences.xml"
boot=5s with_cib 1 fences.xml "steps:
  - {run: crm_resource --ban -r vip -N alpha}
  - {after: 5s, fail: vip, operation: monitor}$(printf '\n  - {after: %ss, run: date}' {10..50..5})
  - {repair: vip}"
prints '! fencing.loop'

test_case 'a lost ticket may demand fencing'

sed 's|<constraints/>|<constraints><rsc_ticket id="t" rsc="vip" ticket="site" loss-policy="fence"/></constraints>|' \
  "$examples/fence-race.xml" >"$work/ticket.xml"
with_cib 0 ticket.xml 'steps: [{run: crm_ticket -t site -g --force}, {after: 5s, run: crm_ticket -t site -r --force}]'
prints ' is off: fenced by'

test_case "a resource's own reason comes first, and a start that has failed earlier is none"

sed -e "s|</resources>|$(primitives web)<primitive id=\"held\" class=\"ocf\" provider=\"heartbeat\" type=\"Dummy\">\
<operations><op id=\"held-check\" name=\"monitor\" interval=\"2s\" on-fail=\"block\"/></operations></primitive>&|" \
  -e 's|<constraints/>|<constraints><rsc_order id="web-first" first="web" then="vip"/>\
    <rsc_colocation id="with-vip" rsc="web" with-rsc="vip" score="INFINITY"/></constraints>|' \
  "$examples/fence-race.xml" >"$work/circle.xml"
with_cib 0 circle.xml 'steps:
  - {fail: held}
  - {fail: vip, operation: start}
  - {fail: vip}
  - {after: 15s, repair: vip}
  - {run: crm_resource --ban -r vip -N alpha; crm_resource --ban -r vip -N beta}'
tells 'vip is not running anywhere: it is banned on alpha (cli-ban-vip-on-alpha)'
tells 'held is not running anywhere: it failed with on-fail=block (held-check)'

with_cib 0 "$examples/fence-race.xml" 'steps:
  - {run: crm_resource --move -r vip -N beta; crm_resource -D -r ipmi-beta -t primitive}
  - {after: 5s, run: crm_resource -D -r ipmi-alpha -t primitive}
  - {after: 10s, kill: beta}'
tells 'beta has not been fenced'

test_case 'a guess is marked as one'

with_cib 1 "$examples/diskless-sbd.xml" 'programs: logger about sbd'
says 'cmapsim does not start sbd'

finish
