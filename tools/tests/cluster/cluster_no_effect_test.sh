#!/usr/bin/env bash
# A step of a cluster's plan that has no effect gets a note and makes the status 2. One that has an
# effect gets no note.
set -uo pipefail

# shellcheck source=tools/tests/cluster/cluster_testing.sh
source tools/tests/cluster/cluster_testing.sh

# Each line of the plan that ends with "# WORDS" has a note with these words, and no other line has.
has_its_notes() {
  local number=0 line note
  while IFS= read -r line; do
    ((++number))
    note=$(grep "note: .*plan.yaml:$number: " <<<"$err")
    if [[ $line == *' # '* ]]; then
      must_have "in a note on line $number" "$note" "${line##* # }"
    elif [[ -n $note ]]; then
      fail "$last" "expected no note on: $line" "$note"
    fi
  done <"$work/plan.yaml"
}

test_case 'steps of nodes and links'
cluster 2 "nodes: [a, b, {name: c, later: true}]
$quick
programs: sleep 1000
once: /run/mistyped
steps:
  - {heal: all} # the links are already healthy
  - {latency: 200us} # already have that setting
  - {mtu: 9000} # no packet exceeds 1500
  - {wait: 1ms, cut: a, and: a} # does not select any link
  - {cut: c}
  - {cut: c} # already cut
  - {down: c}
  - {down: c} # already down
  - {wait: 1ms, heal: all}
  - {start: a} # already running on a
  - {start: b, corosync: {totem.token: 9000}} # settings and build do not change
  - {kill_program: 1, on: a}
  - {kill_program: 1, on: a} # the program is not running on a
  - {start: [a, b]}
  - {join: g, on: a}
  - {join: g, on: a} # already in the group on a
  - {leave: g, on: b} # not in the group on b
  - {leave: g, on: all}
  - {pause: a, for: 0s} # is 0
  - {freeze: a, for: 100ms}
  - {pause: a, for: 50ms} # a longer pause or freeze
  - {kill: c} # the power is off on c
  - {freeze: c, for: 1ms} # the power is off on c
  - {clock: c, by: 1h}
  - {reload: {totem.join: 60}, on: c}
  - {stop: c} # corosync is not running on c
  - {pause: c, for: 1s} # corosync is not running on c
  - {kill_corosync: c} # corosync is not running on c
  - {say: 1, on: [a, c]} # part of this say
  - {rejoin: c} # corosync is not running on c
  - {wait: 1s, start: all}
  - {wait: 3s, reload: {totem.cluster_name: other}} # cannot be changed at run-time
  - {wait: 1s, stop: b}
  - {stop: b} # already stopping on b
  - {wait: 3s, when: commit, at: b, kill: b} # timed out waiting for the phase
  - {clock: b, by: 1h} # the power is off on b" --trace="$work/trace"
has_its_notes
says "the file /run/mistyped is listed in \`once\`, but was never seen"
in_order '* heal: all' '* step 1 has no effect: the links are already healthy'
call 0 report "$work/trace"
prints 'heal: all (no effect)'

test_case 'steps of resources and disks'
with_cib 2 "$PWD/fixtures/clusters/pacemaker/fence-delay.xml" 'attributes: {alpha: {sight: east, standby: "off"}}
disks: /dev/sdb
steps:
  - {fail: vip, on: beta} # vip is not running on beta
  - {repair: vip} # vip has no such fault
  - {hang: vip, operation: promote} # of vip ran while the fault was active
  - {fail: /dev/sdb} # neither sbd nor a command
  - {slow: vip, operation: stop, by: 1s}
  - {fail: vip}
  - {wait: 15s, repair: vip}'
has_its_notes
says 'the attribute sight has no effect'
[[ $err != *'attribute standby'* ]] || fail "$last" 'has a wrong note' "$err"

test_case 'the status, and searches'
idle='steps:
  - {start: a} # already running
  - {stop: b}'
pair 0 'steps: [{start: a, optional: true}, {stop: b}]' --strict
pair 0 $'generated: true\n'"$idle"
pair 2 $'generated: true\n'"$idle" --strict
says_last '--strict: '
pair 2 "$idle" --junit="$work/junit.xml"
says_last 'a step did not run as planned (line 6)'
grep -q 'did not run as planned' "$work/junit.xml" || fail "$last" 'has a green JUnit file'
pair 1 "$idle"$'\n  - {run: "false", status: 0}' --strict
search=(--jobs=1 --findings="$work/findings")
pair 2 "$idle" --runs=2 "${search[@]}"
has_its_notes
call 0 fuzz --cluster --runs=1 --clause=daemon.exit "${search[@]}" "$work/plan.yaml"
has_its_notes
call 0 sweep --cluster --shard=1/99 "${search[@]}" "$work/plan.yaml"
has_its_notes
pair 2 'first: all' --each-failure --strict --shard=99/99 "${search[@]}"
says_last '--strict: '

test_case 'ids and options'
pair 2 '' --clause=resource.place/vip
says 'the CIB has no such primitive'
pair 2 '' --clause=program.exit/sbd
says 'cannot be judged: the plan does not start that program'
pair 0 '' --clause=daemon.crash/SIGSEGV/mian --other=/usr/sbin/corosync
says 'daemon.crash/SIGSEGV/mian matched no finding'
says "--other has no effect without \`build: other\`"
pair 2 '' --jobs=3
says '--jobs needs'
pair 2 '' --shard=2/2
says '--shard needs --runs'

finish
