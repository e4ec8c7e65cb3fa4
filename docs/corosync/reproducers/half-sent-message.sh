#!/usr/bin/env bash
# A node that joins misses the CPG message that is half sent at that moment. This is a race.
runs=5
# shellcheck source=docs/corosync/reproducers/cluster.sh
source "$(dirname "$0")/cluster.sh"

cc -o member half-sent-message.c -lcpg
configure 3
start
partition '1 2' '3'
on 1 ./member send >first1 &
on 2 ./member >first2 &
on 3 ./member >first3 &
sleep 1
partition '1 2 3'
await test -s first2 -a -s first3
echo "the first message with three members is $(<first2) on node 2, and $(<first3) on node 3"
shown_if test "$(<first2)" != "$(<first3)"
