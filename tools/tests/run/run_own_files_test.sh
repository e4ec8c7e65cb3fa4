#!/usr/bin/env bash
# `run` writes the user's files, but no name leads to the machine's /dev/shm or to a device.
# shellcheck disable=SC2016 # what the inner shells expand
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh

real=$(mktemp /dev/shm/own_files_test.XXXXXX)
trap 'rm -f "$real" "$real.new"' EXIT
cd "$work" || exit 2
ln -s /dev/shm link
ln -s "$real" to_file
name=${real##*/}

test_case "the world does not see the machine's file, and the machine does not get the world's"
for way in /dev/shm /dev/./shm/ /usr/../dev/shm link link/../shm "$(realpath --relative-to=. /dev/shm)" \
  /proc/self/root/dev/shm /proc/self/cwd/link /dev/fd/3/shm; do
  run 0 --env=name="$name" -- sh -ec \
    'exec 3</dev; [ ! -e "$0/$name" ]; echo new >"$0/$name.new"; [ -s "/dev/shm/$name.new" ]' "$way"
  [[ ! -e $real.new ]] || fail "$last" "the machine has $real.new"
done
run 0 -- sh -c "cd /dev && rm -f shm/$name; find /dev -name '$name' -delete; echo new >'$work/to_file'"
[[ -e $real && ! -s $real ]] || fail "$last" "has changed $real"

test_case "a path that only contains the name of an own directory is the user's"
mkdir -p copy/var/lib/pacemaker && echo old >copy/var/lib/pacemaker/cib
run 0 -- sh -ec 'cd "$0"; cat "$0/cib"; echo new >"$0/made"' "$work/copy/var/lib/pacemaker"
prints_just old
[[ -s copy/var/lib/pacemaker/made ]] || fail "$last" 'the file is missing'

test_case 'a directory gets the virtual time of its last change'
run 0 -- sh -ec 'sleep 5; mkdir spool; stat -c %Y spool; sleep 5; touch spool/a; stat -c %Y spool
  sleep 5; rm spool/a; stat -c %Y spool'
prints_just $'1800000005\n1800000010\n1800000015'

test_case 'devices'
run 0 -- sh -ec 'for d in zero full random urandom; do head -c 1 /dev/$d >/dev/null; done'
each_read='import os
fd, parts = os.open("/dev/urandom", 0), [bytearray(4) for _ in range(4)]
os.readv(fd, parts[:2]), os.preadv(fd, parts[2:], 0)
print(parts, os.pread(fd, 8, 0))'
run 0 -- /usr/bin/python3 -c "$each_read"
first=$out
run 0 -- /usr/bin/python3 -c "$each_read"
prints_just "$first"
run 1 -- mknod "$work/device" c 1 3
[[ ! -e device ]] || fail "$last" 'has made a device file'
device=$(find /dev -maxdepth 1 \( -type b -o -name kmsg -o -name fuse -o -name mem \) -print -quit)
if [[ -n $device ]]; then
  run 1 -- head -c 0 "$device"
  says "$device is a real device"
else
  echo 'SKIPPED a device that is refused: the machine has none'
fi

test_case 'a generated plan writes to an overlay, and a hand-written one to the real files'
mkdir logs
# leaves CONTENT PLAN: both commands leave this in the file, and always write to logs.
leaves() {
  local command
  printf '%b\n' "$2" >plan.yaml
  for command in 'run --plan' replay; do
    echo old | tee conf >logs/log
    # shellcheck disable=SC2086 # it has two words
    call 0 $command plan.yaml --writable=logs -- sh -ec 'echo new | tee conf >logs/log; grep -q new conf'
    [[ $(<conf) == "$1" && $(<logs/log) == new ]] || fail "$last" "$2" "$(head conf logs/log)"
    [[ $1 == new ]] || says 'writes go to a temporary overlay'
  done
}
leaves new 'cmapsim: 1'
leaves old 'cmapsim: 1\ngenerated: true'
leaves old '# finding: crash\ncmapsim: 1'
run 2 --plan=plan.yaml --writable=missing -- touch made
[[ ! -e made ]] || fail "$last" 'has run the program'

test_case "a finding's own command repeats it with the sweep's overlay and writable directories"
echo old >conf
search 1 'finding:' sweep --jobs=1 --faults='service.connection*' --writable=logs -- \
  sh -c 'corosync-cmapctl -g totem.version >conf 2>/dev/null; echo new >logs/log'
rm logs/log
ends 0 env PATH="${cmapsim%/*}:$PATH" sh -c "$(sed -n '/^Repeat it:/{n;p;q}' findings/*/*/finding.txt)"
[[ $(<conf) == old && -s logs/log ]] || fail "$last" "$(head conf logs/log)"

test_case "the umask is 022 with an overlay, and otherwise the caller's; it never changes a world's files"
with_umask() { ends 0 sh -c 'umask "$0"; exec "$@"' "$1" "$cmapsim" run "${@:2}"; }
with_umask 277 --plan=plan.yaml -- sh -ec 'umask; corosync-cmapctl -g totem.version'
prints_just $'0022\ntotem.version (u32) = 2'
with_umask 277 -- sh -ec 'umask; corosync-cmapctl -g totem.version'
prints_just $'0277\ntotem.version (u32) = 2'
if [[ -x /usr/sbin/corosync ]]; then
  with_umask 277 --corosync -- stat -c %a /etc/corosync /etc/corosync/corosync.conf
  prints_just $'755\n644'
fi

finish
