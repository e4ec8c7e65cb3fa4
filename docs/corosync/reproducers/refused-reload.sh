#!/usr/bin/env bash
# A reload that corosync refuses still deletes the keys that its file lacks.
# shellcheck source=docs/corosync/reproducers/cluster.sh
source "$(dirname "$0")/cluster.sh"

configure 2 'two_node: 1'
start
on 1 corosync-cmapctl -g quorum.two_node
# The new file lacks two_node, and has a token timeout that is too short.
sed -i -e '/^two_node/d' -e '/^version/a token: 1' corosync.conf
on 1 corosync-cfgtool -R 2>&1 | grep 'Could not reload' || die 'the reload was not refused'
on 1 corosync-cmapctl -g quorum.two_node >key 2>&1 || true
cat key
shown_if grep -q CS_ERR_NOT_EXIST key
