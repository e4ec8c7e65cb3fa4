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
  says "$device is a device of the machine"
else
  echo 'SKIPPED a device that is refused: the machine has none'
fi

finish
