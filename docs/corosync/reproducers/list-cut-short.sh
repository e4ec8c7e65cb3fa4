#!/usr/bin/env bash
# corosync-cmapctl prints a part of the keys and succeeds if corosync is stopped meanwhile.
# shellcheck source=docs/corosync/reproducers/cluster.sh
source "$(dirname "$0")/cluster.sh"

configure 1
start
seq -f 'test.key%g u8 1' 9000 >keys
on 1 corosync-cmapctl -p keys
# The reader is slow, and corosync is stopped while the tool waits for space in the pipe.
on 1 corosync-cmapctl test. 2>&1 | { sleep 3 && stop 1 && cat; } >list
status=${PIPESTATUS[0]} listed=$(grep -c '^test' list)
echo "$listed of 9000 keys, $(grep -vc '^test' list) messages, exit status $status"
shown_if test "$status" = 0 -a "$listed" -lt 9000
