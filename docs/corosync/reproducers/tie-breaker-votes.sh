#!/usr/bin/env bash
# With auto_tie_breaker, a node with one of three votes is quorate beside the node with two.
# shellcheck source=docs/corosync/reproducers/cluster.sh
source "$(dirname "$0")/cluster.sh"

configure 2 'auto_tie_breaker: 1' 'auto_tie_breaker_node: highest' 'wait_for_all: 1'
sed -i '/^nodeid: 1$/a quorum_votes: 2' corosync.conf
start
partition '1' '2'
split_brain 1 2
