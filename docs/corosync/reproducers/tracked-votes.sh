#!/usr/bin/env bash
# expected_votes_tracking never stores the votes, so a node that starts again has forgotten them.
# shellcheck source=docs/corosync/reproducers/cluster.sh
source "$(dirname "$0")/cluster.sh"

configure 3 'expected_votes_tracking: 1'
start
echo "ev_tracking holds $(od -An -tu4 node1/ev_tracking | xargs)"
# Node 1 starts again out of reach, with a file from the time when it was the only node.
stop 1
ip link set port1 master right
configure 1 'expected_votes_tracking: 1'
launch 1
partition '2 3' '1'
split_brain 1 2
