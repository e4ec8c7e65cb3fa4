#!/usr/bin/env bash
# With last_man_standing, both sides are quorate after a partition has moved. This is a race.
runs=10
# shellcheck source=docs/corosync/reproducers/cluster.sh
source "$(dirname "$0")/cluster.sh"

expects_three() { [[ $(on 2 corosync-quorumtool -s) =~ Expected\ votes:\ +3 ]]; }

configure 5 'last_man_standing: 1' 'wait_for_all: 1'
start
partition '2 3 5' '1 4'
await expects_three
partition '3 4 5' '1 2'
split_brain 1 3
