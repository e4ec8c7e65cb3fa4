#!/usr/bin/env bash
# Runs the same program against the stand-ins of cfg, CPG, quorum and votequorum, and against a real
# corosync in a world, and compares what it prints.
set -uo pipefail
# shellcheck source=testing/tests/cc_testing.sh
source testing/tests/cc_testing.sh
cd "$work" || exit 1

program=(-Wall -Wextra -Werror "$from/service_answers.c" -lcmap -lcfg -lcpg -lquorum -lvotequorum)
gcc -o plain "${program[@]}" && cmapsim-cc -o fuzzer "${program[@]}" || exit 1
: >empty
export ASAN_OPTIONS=symbolize=0 # no stack is needed

# options 'NAME: VALUE; ...': prints lines of corosync.conf.
options() { tr ';' '\n' <<<"$1"; }

# compare TOTEM QUORUM NODE... -- SCENE...: the first three are options, and each NODE begins with
# its id. The fuzzer gets the keys that the real corosync has made of them.
compare() {
  local scene
  test_case "totem: $1; quorum: $2; ${*:3}"
  options "totem {; version: 2; cluster_name: test; $1; }" >corosync.conf
  options "quorum {; provider: corosync_votequorum; $2; }; nodelist {" >>corosync.conf
  shift 2
  while [[ $1 != -- ]]; do
    options "node {; name: node${1%%;*}; ring0_addr: 10.0.0.${1%%;*}; nodeid: $1; }" >>corosync.conf
    shift
  done
  shift
  options '}' >>corosync.conf
  run 0 --corosync --config=corosync.conf -- corosync-cmapctl nodelist. quorum. totem.
  write_plan "steps: []
added_keys:
$(sed -E 's/ \(u([0-9]+)\) = / uint\1:/; s/ \(str\) = (.*)/ string:"\1"/; s/([^ ]*) (.*)/  - {key: \1, value: \2}/' <<<"$out")"
  for scene in "$@"; do
    run 0 --corosync --config=corosync.conf -- ./plain "$scene"
    prints 'the end'
    cp out real
    CMAPSIM_FUZZ_PLAN=plan.yaml ends 77 ./fuzzer empty -- "$scene" abort
    sed -n "/^The end of the program's output:/,\${s/^  //p; /^the end$/q}" err >simulated
    same_files "the stand-ins (>) differ from corosync (<), with $(tr -s ' \n' ' ' <corosync.conf)" real simulated
  done
}

compare '' 'wait_for_all: 1; last_man_standing: 1' 1 -- groups messages threads quorum votes links device node
compare '' 'last_man_standing: 1; auto_tie_breaker: 1' '2; ring1_addr: 10.1.0.2' \
  '1; ring1_addr: 10.1.0.1; quorum_votes: 2' '3; ring1_addr: 10.1.0.3' -- groups quorum votes links node
compare 'transport: udpu' 'two_node: 1' 1 2 -- votes links node
compare '' 'two_node: 1; auto_tie_breaker: 1; wait_for_all: 0; allow_downscale: 1' 1 2 -- votes
compare '' 'auto_tie_breaker: 1; expected_votes: 4' 1 2 3 -- votes
compare '' 'device {; model: net; }' 1 2 3 -- votes device node
compare '' 'device {; model: net; votes: 1; }' 1 2 -- device node

finish
