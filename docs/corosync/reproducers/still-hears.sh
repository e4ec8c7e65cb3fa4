#!/usr/bin/env bash
# After cpg_leave, a connection still gets the group's messages, and cannot join again.
# shellcheck source=docs/corosync/reproducers/cluster.sh
source "$(dirname "$0")/cluster.sh"

cc -o client still-hears.c -lcpg -lcorosync_common
configure 1
start
on 1 ./client >heard
cat heard
shown_if grep -q 'gets a message' heard
