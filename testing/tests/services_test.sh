#!/usr/bin/env bash
# Compares the simulated quorum, votequorum, CPG and cfg with those of real daemons.
# CMAPSIM_CASES sets the number of random cases.
set -uo pipefail
# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
needs_corosync

# same STATUS OPTION... -- COMMAND...
same() {
  local service
  for service in real simulated; do
    local options=()
    [[ $service == simulated ]] || options=(--corosync)
    run "$1" "${options[@]}" "${@:2}"
    grep -vE '^(Date|Ring ID):' <<<"$out" >"$work/$service"
  done
  same_files 'the output differs from that with real daemons' "$work/real" "$work/simulated"
}

test_case 'random clusters, calls and events'
same 0 -- testing/services_differential 1 "${CMAPSIM_CASES:-10}" "$work/random.conf"
prints 'quorate {0,0}'

test_case "corosync's tools"
node() { printf 'node {\nnodeid: %s\nname: n%s\nring0_addr: 10.0.0.%s\nring1_addr: 10.1.0.%s\n}\n' "$1"{,,,}; }
cat >"$work/three.conf" <<END
totem {
  version: 2
  cluster_name: three
  config_version: 7
  token: 1000
}
quorum {
  provider: corosync_votequorum
  wait_for_all: 1
}
nodelist {
$(node 4; node 2; node 9)
}
END
write_plan 'steps:
  - {op: join_group, node: 2, cpg_group: g}
  - {op: member, node: 9, status: left, after: 2s}'
# The tools print the pids of other processes, which differ.
same 0 --config="$work/three.conf" --plan="$work/plan.yaml" -- sh -c '
  show() { corosync-quorumtool -s; corosync-cfgtool -s; corosync-cpgtool | tr -d 0-9 | tr -s " \t" " "; }
  sleep 1; show; sleep 10; show
  corosync-quorumtool -e 2; corosync-quorumtool -v 2 -n 2; corosync-cfgtool -a 2; show
  corosync-cmapctl -s quorum.wait_for_all u8 0 || echo refused
  corosync-cmapctl nodelist. quorum. totem. runtime.votequorum. runtime.members. runtime.config.totem.token
  corosync-cfgtool -R; corosync-cfgtool -L; sleep 1; corosync-quorumtool -l
  corosync-cfgtool -H; sleep 5; corosync-cmapctl -g totem.version || echo gone'
prints 'Total votes:      3'

test_case 'two local processes, and a fragmented message'
ends 0 gcc -g -o "$work/client" testing/tests/services_client.c -lcpg -lvotequorum
same 0 -- "$work/client" pair
prints 'message of 3000000 bytes'

test_case 'a sweep plans only the error replies that corosync can send'
search 0 'no finding' sweep --faults='service.*' -- corosync-cpgtool
[[ $out != *'not injected'* ]] || fail "$last" "$out"

test_case 'a request that is not simulated'
run 2 -- "$work/client" zero-copy
says 'cpg_zcb_alloc is not simulated; use --corosync'
call 2 serve -- "$work/client" zero-copy
says 'cpg_zcb_alloc is not simulated; use --corosync'
[[ $err != *crashed* ]] || fail "$last" "$err"

test_case 'a configuration without a quorum provider'
sed '/^quorum {/,/}/d' "$work/three.conf" >"$work/free.conf"
same 1 --config="$work/free.conf" -- "$work/client" votes
says 'its configuration has no quorum provider'

test_case 'a configuration that corosync would refuse'
sed 's/token: 1000/token: soon/' "$work/three.conf" >"$work/wrong.conf"
run 2 --config="$work/wrong.conf" -- true
says 'expected a number of the type uint32'
finish
