#!/usr/bin/env bash
# What the tests of clusters share, beside tools/tests/run_testing.sh.

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh

# shellcheck disable=SC2034 # for who sources it
quick='corosync: "totem {\ntransport: udpu\ntoken: 1000\ntoken_coefficient: 0\n}"'
# shellcheck disable=SC2034 # for who sources it
examples=$PWD/fixtures/clusters/pacemaker

# cluster STATUS PLAN OPTION...: with the plan's text behind its first line.
cluster() {
  write_plan "$2"
  call "$1" cluster "$work/plan.yaml" "${@:3}"
}
# pair STATUS PLAN OPTION...: the same for two nodes a and b. The text begins in line 5.
pair() { cluster "$1" "nodes: [a, b]"$'\n'"$quick"$'\ntalk: none\n'"$2" "${@:3}"; }

# with_cib STATUS CIB PLAN OPTION...: for alpha and beta. They boot again only if `boot` is set.
with_cib() {
  cluster "$1" "nodes: [alpha, beta]
corosync: {quorum.two_node: 1, totem.transport: udpu, totem.token: 1000}
cib: $2
boot: ${boot:-never}
$3" "${@:4}"
}

# with DEFECT: the option for a corosync that has it.
with() {
  printf '#!/bin/sh\nDEFECT=%s LD_PRELOAD=%q exec corosync "$@"\n' \
    "$1" "$PWD/fixtures/clusters/daemon/defects.so" >"$work/$1"
  chmod +x "$work/$1"
  echo "--corosync=$work/$1"
}

says_last() { must_have 'in the last line' "$(tail -n 1 <<<"$err")" "$1"; }
