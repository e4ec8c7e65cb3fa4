#!/usr/bin/env bash
# Each reproducer sources this file, which starts it again in namespaces of its own, and has the
# functions for a cluster of real daemons. All processes, files and interfaces end with the
# namespaces. The programs are those in PATH.
#
# A reproducer's argument is the number of runs. The exit status is 1 if the defect has shown, 0 if
# it has not, and 2 if a run has failed.
set -eu
PATH=$PATH:/usr/sbin:/sbin
readonly SHOWN=10 NOT_SHOWN=11

die() {
  echo "${0##*/}: $*" >&2
  exit 2
}

if [[ $$ != 1 || ${ISOLATED-} != yes ]]; then
  runs=${1:-${runs:-1}} shown=0
  [[ $runs =~ ^[1-9][0-9]*$ ]] || die "$runs: expected a number of runs"
  isolate=(unshare --mount --net --pid --ipc --uts --fork --kill-child --mount-proc)
  ((EUID == 0)) || isolate+=(--map-root-user)
  "${isolate[@]}" true || die 'cannot make namespaces'
  for ((run = 1; run <= runs; run++)); do
    ISOLATED=yes "${isolate[@]}" bash "$0" && status=0 || status=$?
    ((status == SHOWN || status == NOT_SHOWN)) || die "run $run has failed"
    ((status == NOT_SHOWN)) || ((++shown))
  done
  echo "the defect showed in $shown of $runs runs"
  exit $((shown > 0))
fi

# The first process of a namespace ignores the signals for which it has no handler.
trap 'exit 2' INT TERM
# The sources are copied first, because they may be below /var.
cd "$(dirname "$0")"
mount -t tmpfs own /run
cp ./*.c /run
mount -t tmpfs own /dev/shm
mount -t tmpfs own /var
cd /var
mv /run/*.c .
ln -s /run run
export TMPDIR=/var
(umask 077 && head -c 256 /dev/urandom >authkey)
for bridge in left right; do
  ip link add $bridge up type bridge
done

# configure COUNT [LINE...] writes corosync.conf, with these lines in its section `quorum`.
configure() {
  nodes=$(seq -s ' ' "$1")
  printf '%s\n' \
    'totem {' 'version: 2' 'cluster_name: test' \
    'crypto_cipher: aes256' 'crypto_hash: sha256' 'keyfile: /var/authkey' '}' \
    'system {' 'sched_rr: no' 'move_to_root_cgroup: no' 'allow_knet_handle_fallback: yes' '}' \
    'logging {' 'to_stderr: yes' 'to_syslog: no' '}' \
    'quorum {' 'provider: corosync_votequorum' "${@:2}" '}' 'nodelist {' >corosync.conf
  for node in $nodes; do
    printf '%s\n' 'node {' "nodeid: $node" "name: node$node" "ring0_addr: 10.0.0.$node" '}'
  done >>corosync.conf
  echo '}' >>corosync.conf
}

# on NODE COMMAND... runs the command as a client of that node.
on() { nsenter --net="/run/netns/node$1" "${@:2}"; }

# await COMMAND... repeats the command until it succeeds.
await() {
  local end=$((SECONDS + 90))
  until "$@" >/dev/null 2>&1; do
    ((SECONDS < end)) || die "gave up waiting for: $*"$'\n'"$(tail -n 5 ./*.log)"
    sleep 0.3
  done
}

# launch NODE starts the daemon, with a /run of its own for its lock.
launch() {
  mkdir -p "node$1" lib/corosync
  on "$1" unshare --mount --uts sh -ec "hostname node$1; mount -t tmpfs own /run
    mount --bind node$1 lib/corosync; echo \$\$ >node$1.pid
    exec corosync -f -c /var/corosync.conf" >>"node$1.log" 2>&1 &
}

# stop NODE stops the daemon in the ordinary way.
stop() {
  kill "$(<"node$1.pid")"
  await test ! -e "/proc/$(<"node$1.pid")"
}

# start plugs all nodes into one bridge, and waits until they are one quorate cluster.
start() {
  for node in $nodes; do
    ip netns add "node$node"
    ip link add "port$node" up master left type veth peer name eth0 netns "node$node"
    on "$node" ip address add "10.0.0.$node/24" dev eth0
    on "$node" sh -ec 'ip link set eth0 up; ip link set lo up'
    launch "$node"
  done
  await formed "$nodes"
  await quorate 1
}

# partition LEFT [RIGHT] plugs two lists of nodes into two bridges, and waits for the memberships.
partition() {
  for node in $1; do ip link set "port$node" master left; done
  for node in ${2-}; do ip link set "port$node" master right; done
  for side in "$@"; do await formed "$side"; done
}

members() { on "$1" corosync-quorumtool -l -i | awk '$1 ~ /^[0-9]+$/ { print $1 }' | xargs; }
formed() { for node in $1; do [[ $(members "$node") == "$1" ]] || return; done; }
quorate() { [[ $(on "$1" corosync-quorumtool -s) =~ Quorate:\ +Yes ]]; }

# show NODE... prints what corosync-quorumtool says on these nodes.
show() {
  for node in "$@"; do
    echo "node $node: members $(members "$node"), $(quorate "$node" || echo 'not ')quorate"
  done
}

# shown_if COMMAND... ends the run. The defect has shown if the command succeeds.
shown_if() { "$@" && exit $SHOWN || exit $NOT_SHOWN; }

# split_brain NODE NODE ends the run. The defect has shown if both nodes are quorate.
split_brain() {
  show "$@"
  quorate "$1" || shown_if false
  shown_if quorate "$2"
}
