#!/usr/bin/env bash
# Tests that each node of a cluster has files of its own, and what a power failure leaves of them.
# shellcheck disable=SC2016 # what the inner shells expand
set -uo pipefail

# shellcheck source=tools/tests/cluster/cluster_testing.sh
source tools/tests/cluster/cluster_testing.sh

own=/var/lib/cmapsim-test
is_not_on_machine() {
  local path
  for path in "$@"; do [[ ! -e $path ]] || fail "$last" "the machine has $path"; done
}

test_case "a node's files survive its power failure, apart from /run and /dev/shm"
pair 0 "shared: /srv/cmapsim-test
steps:
  - {run: 'mkdir $own; for d in $own /run /dev/shm /srv/cmapsim-test; do echo of a >\$d/file; done', on: a, status: 0}
  - {run: 'rm /etc/debian_version /etc/os-release -f; echo more >>/etc/passwd', on: a, status: 0}
  - {wait: 1s, run: 'ls $own /run/file 2>&1 | grep -c No; cat /srv/cmapsim-test/file; grep -c ^more /etc/passwd', on: b}
  - {wait: 1s, kill: a}
  - {wait: 1s, start: a}
  - {wait: 5s, run: 'cat $own/file; ls /run/file /dev/shm/file /etc/os-release 2>&1 | grep -c No; tail -n 1 /etc/passwd', on: a}"
in_order 'b | 2' 'b | of a' 'b | 0' 'a | of a' 'a | 3' 'a | more'
is_not_on_machine $own /srv/cmapsim-test

test_case "the manual's example, and files of a node"
sed -n '/^### Files/,/^To copy/p' docs/clusters/guides/cluster.md | sed -n '/^cmapsim/,/^```/p' | sed '$d' >"$work/example.yaml"
call 0 cluster "$work/example.yaml"
prints 'beta | standby'
is_not_on_machine /etc/app/role
printf 'one\0two' >"$work/binary"
cluster 0 "nodes: [a, {name: b, files: {$own/conf: 'of b'}}]
$quick
files:
  $own/conf: for all
  $own/deep/key: {from: binary, mode: 400}
  /etc/hosts: \"10.9.8.7 storage\\n\"
steps:
  - {run: 'cat $own/conf; echo', on: [a, b]}
  - {wait: 1s, run: 'stat -c \"%a %s\" $own/deep/key; getent hosts storage', on: b}"
prints 'a | for all'
in_order 'b | of b' 'b | 400 7' 'b | 10.9.8.7'

test_case 'what was not synced is lost only if the step says so'
for fate in kept lost; do
  pair 0 "files: {$own/first: \"first\\n\"}
steps:
  - {run: 'cd $own; echo early >early', on: a}
  - {wait: 40s, run: 'cd $own; echo synced >half; sync half; echo late | tee -a half first >new; chmod 444 new', on: a}
  - {wait: 1s, kill: a, unsynced: $fate}
  - {wait: 1s, start: a}
  - {wait: 5s, run: 'cd $own; echo \$(ls) / \$(cat early first half new).', on: a}"
  declare -A left=([kept]='early first late synced late late.' [lost]='early first synced.')
  prints "a | early first half new / ${left[$fate]}"
done

test_case 'a single run writes to the working directory, and a search does not'
mkdir "$work/here" && cd "$work/here" || exit 2
printf 'cmapsim: 1\nnodes: [a, b]\n%s\n%s\n' "$quick" \
  "steps: [{run: 'echo of a >file', on: a}, {wait: 1s, run: cat file, on: b, prints: of a}]" >../shares.yaml
call 0 cluster --runs=2 ../shares.yaml
is_not_on_machine file
call 0 cluster ../shares.yaml
[[ $(cat file) == 'of a' ]] || fail "$last" 'has not written the file'

test_case 'nor does the plan that a search has saved, even after shrinking'
pair 1 "steps: [{run: 'umask | tee file', on: a, status: 1}]" --runs=2 --findings="$work/found"
call 0 shrink --cluster --runs=1 --output=../small.yaml "$work"/found/*/run-1.yaml
ends 1 sh -c 'umask 277; exec "$0" cluster ../small.yaml' "$cmapsim"
says 'writes go to a temporary overlay'
prints 'a | 0022'
[[ $(cat file) == 'of a' ]] || fail "$last" 'has changed the file'

test_case 'the log file gets its directory, and a note names the setting that is not in force'
cluster 0 'nodes: 2
corosync: {totem.transport: udpu, logging.to_logfile: true, logging.to_syslog: true,
           logging.logfile: /var/log/of-this-test/corosync.log}
steps: [{wait: 1s, run: test -s /var/log/of-this-test/corosync.log, on: all, status: 0}]'
says 'overridden: cmapsim sets logging.to_syslog to no'
[[ ! -e /var/log/of-this-test ]] || fail "$last" "it has changed the machine's files"

test_case "libqb's log thread loses its turn while it holds its spin lock"
pair 0 'turns: 30%
steps: [{reload: {logging.to_logfile: true, logging.logfile: /var/log/corosync/log}},
        {wait: 1s, cut: b}]'

finish
