#!/usr/bin/env bash
# cmap_get_string fails and leaves a freed pointer if the value grows meanwhile. This is a race.
# shellcheck source=docs/corosync/reproducers/cluster.sh
source "$(dirname "$0")/cluster.sh"

cc -o client freed-string.c -lcmap
configure 1
start
on 1 ./client >count
echo "$(<count) of 10000 calls failed and left a pointer"
shown_if test "$(<count)" -gt 0
