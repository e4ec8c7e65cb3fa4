#!/usr/bin/env bash
# Tests who may connect to `cmapsim serve`: root, and the users and groups in the map's uidgid keys,
# as with corosync (cs_ipcs_connection_accept, 3.1.7).
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
export cmapsim
export PATH=$PATH:/usr/sbin

if ! setpriv --reuid=1234 --regid=5678 --clear-groups true 2>/dev/null; then
  echo 'SKIPPED: only root can be somebody else'
  exit 0
fi

# Each line: user, group, key that is set before ("-" for none), and whether the client may connect.
cases='0 0 - yes
1234 0 - yes
1234 5678 - no
1234 5678 uidgid.uid.1234=1 yes
1234 5678 uidgid.config.uid.1234=1 yes
1234 5678 uidgid.gid.5678=1 yes
1234 5678 uidgid.config.gid.5678=1 yes
1234 5678 uidgid.uid.1234=0 no
1234 5678 uidgid.uid.1234=2 no
1234 5678 uidgid.uid.5678=1 no
1234 5678 uidgid.gid.1234=1 no'
export cases

# Runs under `serve`, and prints each case with another result than expected.
# shellcheck disable=SC2016 # the inner shell expands it
try='
while read -r uid gid keys answer; do
  # The service itself sets the key, because clients cannot change the keys of corosync.conf.
  key="by: service, key: ${keys%=*}"
  [[ $keys == - ]] || "$cmapsim" serve --tell="{op: set, $key, value: uint8:${keys#*=}}" >/dev/null
  expected="totem.version (u32) = 2"
  [[ $answer == yes ]] || expected="Failed to initialize the cmap API. Error CS_ERR_ACCESS"
  got=$(setpriv --reuid="$uid" --regid="$gid" --clear-groups corosync-cmapctl -g totem.version 2>&1)
  [[ $got == "$expected" ]] || echo "$uid:$gid with $keys: $got"
  [[ $keys == - ]] || "$cmapsim" serve --tell="{op: delete, $key}" >/dev/null
done <<<"$cases"'

test_case 'the uidgid keys decide who may connect'
for transport in shm socket; do
  wrong=$("$cmapsim" serve --transport="$transport" -- bash -c "$try" 2>&1)
  status=$?
  [[ $status == 0 && -z $wrong ]] || fail "over $transport, status $status" "$wrong"
done

test_case 'an ordinary user may serve root, although he can give root no files'
# shellcheck disable=SC2016 # the inner shell expands it
serve_root='
mount -t tmpfs none /dev/shm
rm -f "$1/said"
setpriv --reuid=1234 --regid=5678 --clear-groups "$1/cmapsim" serve --transport="$2" --control="$1/c" 2>"$1/said" &
until grep -qs serving "$1/said"; do sleep 0.05; kill -0 $! || exit; done
corosync-cmapctl -g totem.version
kill $!
wait'
own=$(mktemp -d)
trap 'rm -rf "$own"' EXIT
chmod 777 "$own"
cp -L "$cmapsim" "$own/cmapsim"
for transport in shm socket; do
  got=$(unshare --net --mount --ipc bash -c "$serve_root" serve_root "$own" "$transport" 2>&1)
  [[ $got == 'totem.version (u32) = 2' ]] || fail "an ordinary user serves root over $transport" "$got"
done

finish
