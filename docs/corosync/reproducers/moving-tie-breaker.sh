#!/usr/bin/env bash
# With auto_tie_breaker, both halves are quorate after a partition has moved.
# shellcheck source=docs/corosync/reproducers/cluster.sh
source "$(dirname "$0")/cluster.sh"

configure 4 'auto_tie_breaker: 1'
start
partition '2 3 4' '1'
partition '2 3' '1 4'
split_brain 1 2
