#!/usr/bin/env bash
# two_node stays in force with three nodes, so one of them is quorate beside the other two.
# shellcheck source=docs/corosync/reproducers/cluster.sh
source "$(dirname "$0")/cluster.sh"

configure 3 'two_node: 1'
start
partition '1' '2 3'
split_brain 1 2
