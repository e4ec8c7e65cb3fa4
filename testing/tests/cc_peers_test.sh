#!/usr/bin/env bash
# A program of cmapsim-cc in a cluster that fails. Its callbacks are compared with those that three
# real daemons make, and searches must find planted defects but nothing in a correct program.
set -uo pipefail
# shellcheck source=testing/tests/cc_testing.sh
source testing/tests/cc_testing.sh
cd "$work" || exit 1

program=(-Wall -Wextra -Werror "$from/cluster_member.c" -lcmap -lcfg -lcpg -lquorum -lvotequorum)
gcc -o plain "${program[@]}" && cmapsim-cc -o fuzzer "${program[@]}" || exit 1
cmapsim-cc -o target -Wall -Wextra -Werror "$from/cluster_target.c" -lcmap -lcfg -lcpg -lquorum -lvotequorum || exit 1
export ASAN_OPTIONS=symbolize=0 # no stack is needed

test_case 'a correct program has no finding, and each of its callbacks is reached'
fuzz 0 fuzzer 4000
[[ $err != *'no input reached'* ]] || fail "$last" 'expected no note on callbacks' "$err"

test_case 'the summary names the callbacks that no input has reached'
CMAPSIM_FUZZ_FAULTS=none fuzz 0 fuzzer 300
says 'no input reached the callback corosync_cfg_shutdown_callback:'
says 'in on_shutdown'

test_case 'a search without a plan finds defects that need other nodes'
# finds STATUS DEFECT TEXT
finds() {
  fuzz "$1" fuzzer 20000 -verbosity=0 -- "$2"
  says "$3"
}
finds 1 never-regains '!has_lost_it'
finds 1 one-leaves 'left_count <= 1'
finds 1 no-retry '{fault: libcmap.call.error'
finds 1 named-sender 'violated: node == g_own'
finds 77 no-peers '{op: say'
finds 77 leak 'unreachable memory blocks'
finds 1 long-write 'WRITE of size 1'
finds 1 short-message heap-buffer-overflow
says 'CMAPSIM_FUZZ_FAULTS=delays,errors,allocations to search without such messages'
CMAPSIM_FUZZ_FAULTS=delays,errors,allocations fuzz 0 fuzzer 1000 -- short-message

# replay STATUS WAY ACTIONS: runs the fuzz target on one input.
replay() {
  CMAPSIM_FUZZ_WRITE_SEED=input ends 0 ./target
  printf %b "$3" >>input
  WAY=$2 ends "$1" ./target input
}

test_case 'the plan lasts until corosync has restarted after a forced shutdown'
replay 0 reconnects '\xe6\x17\0\0\1'
WAY=reconnects fuzz 0 target 2000

test_case 'only votequorum answers while a new ring waits for the quorum device'
replay 0 has-device '\xe6\x0c\0\0\0'

test_case 'the leak check repeats refusals and shutdown requests'
replay 0 reconnects '\xe6\x15\0\0\0\xe6\x17\0\0\1'
replay 77 leaks-when-refused '\xe6\x15\0\0\0'
says 'unreachable memory blocks'
replay 77 leaks-at-shutdown '\xe6\x17\0\0\0'
says 'unreachable memory blocks'

# Each event is a step of a real cluster, and an action that comes 10 s after the last one. The
# program runs on node 1 of the nodes a, b and c.
declare -A events=(
  [b-fails]='kill: b|\xe6\x0a\0\0\0'
  [c-fails]='kill: c|\xe6\x0c\0\0\2'
  [b-starts]='start: b|\xe6\x0d\0\0\1'
  [b-restarts]='kill_corosync: b}
  - {start: b, wait: 1s|\xe6\x10\0\0\1'
  [a-is-cut-off]='cut: a|\xe6\x0c\0\0\0'
  [b-is-cut-off]='cut: b|\xe6\x0c\0\0\1'
  [heal]='heal: all|\xe6\x0e\0\0\0'
  [b-joins]='run: "./plain peer >/dev/null 2>&1 & echo $! >/run/peer", on: b|\xe6\x11\0\0\0'
  [c-joins]='run: "./plain peer >/dev/null 2>&1 &", on: c|\xe6\x11\1\0\0'
  [d-joins]='run: "./plain peer >/dev/null 2>&1 &", on: d|\xe6\x11\2\0\0'
  [b-joins-again]='run: "./plain peer >/dev/null 2>&1 &", on: b|\xe6\x11\0\0\x0e'
  [b-dies]='run: "xargs kill </run/peer", on: b|\xe6\x14\0\0\1'
  [b-visits]='run: ./plain visitor, on: b|\xe6\x18\0\0\0\xc6\x14\0\0\0'
  [d-is-added]='add: d|\xed\xb6\x7e\xc7\x63\0\0\0'
  [c-is-removed]='remove: c|\xe6\x0c\0\0\2\x8b\xb6\x7e\xc7\x63\0\0\0'
  [forced-shutdown]='run: "corosync-cfgtool -H --force; true"|\xe6\x17\0\0\1'
  [shutdown]='run: "corosync-cfgtool -H; true"|\xe6\x17\0\0\0'
)
# compare NODES 'OPTION: VALUE, ...' EVENT...: the options are those of the section `quorum`.
compare() {
  local nodes=$1 options=$2 event keys='' steps='' node=0 name option
  test_case "$*"
  for name in ${nodes//,/ }; do
    keys+="
  - {key: nodelist.node.$node.nodeid, value: uint32:$((node + 1))}
  - {key: nodelist.node.$node.ring0_addr, value: string:\"10.0.0.$((node + 1))\"}
  - {key: nodelist.node.$node.name, value: string:\"$name\"}"
    node=$((node + 1))
  done
  while read -r name option; do
    keys+=${name:+$'\n'"  - {key: quorum.${name%:}, value: uint$((option > 1 ? 32 : 8)):$option}"}
  done < <(tr , '\n' <<<"$options")
  write_plan "added_keys:$keys"
  CMAPSIM_FUZZ_PLAN=plan.yaml CMAPSIM_FUZZ_WRITE_SEED=input ends 0 ./fuzzer -- watch abort
  for event in "${@:3}"; do
    steps+=$'\n'"  - {wait: 30s, ${events[$event]%|*}}"
    printf %b "${events[$event]#*|}" >>input
  done
  printf '\xf2\0' >>input # the service dies
  CMAPSIM_FUZZ_PLAN=plan.yaml ends 77 ./fuzzer input -- watch abort
  sed -n "/^The end of the program's output:/,\${s/^  //p; /^the end$/q}" err >simulated

  [[ $steps != *'add: d'* ]] || nodes+=', {name: d, listed: false}'
  rm -f real
  write_plan "nodes: [$nodes]
talk: none
corosync: {quorum: {${options:-provider: corosync_votequorum}}}
allow: ['*']
steps:
  - {run: './plain watch >real 2>&1 &', wait: 30s}$steps
  - {kill_corosync: a, wait: 30s, optional: true}"
  call 0 cluster plan.yaml
  grep -q 'the end' real || fail "$last" 'the program has not ended' "$(<real)"
  same_files 'the stand-ins (>) differ from corosync (<)' real simulated
}

needs_corosync
compare a,b,c '' b-joins c-joins a-is-cut-off heal b-dies
compare a,b,c,d '' b-joins b-joins-again c-joins d-joins a-is-cut-off heal
compare a,b,c '' b-visits b-joins b-fails c-fails b-starts
compare a,b,c '' d-is-added shutdown shutdown forced-shutdown
compare a,b,c '' b-joins b-restarts c-is-removed b-fails
compare a,b,c 'wait_for_all: 1' c-fails b-fails b-starts
compare a,b,c 'last_man_standing: 1, last_man_standing_window: 2000' c-fails b-fails b-starts
compare a,b 'two_node: 1' b-is-cut-off heal
compare a,b 'auto_tie_breaker: 1' b-fails b-starts

finish
