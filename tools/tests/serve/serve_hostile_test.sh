#!/usr/bin/env bash
# Tests `cmapsim serve` with hostile clients and many connections. It must go on answering a correct
# client, and later /dev/shm must have no files of the others.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
export hostile=$PWD/fixtures/programs/hostile
export PATH=$PATH:/usr/sbin

# Runs under `serve`: starts each hostile client in turn and keeps them all, and then
# opens $1 connections.
# shellcheck disable=SC2016 # the inner shell expands it
beside='
  pids=() answered=0
  peer() {
    rm -f "$TEST_TMPDIR/said"
    mkfifo "$TEST_TMPDIR/$1.$2"
    "$hostile" "$@" <"$TEST_TMPDIR/$1.$2" >"$TEST_TMPDIR/said" 2>&1 & pids+=($!)
    exec {hold}>"$TEST_TMPDIR/$1.$2"
    until [[ -s $TEST_TMPDIR/said ]]; do sleep 0.01; done
  }
  while read -r transport name; do
    [[ $transport == "$0" ]] || continue
    peer "$transport" "$name"
    corosync-cmapctl -s "test.$name" u8 1 && answered=$((answered + 1))
  done < <("$hostile" --list)
  peer "$0" many "$1"
  cat "$TEST_TMPDIR/said"
  corosync-cmapctl test. | wc -l
  kill "${pids[@]}"
  until [[ -z $(find /dev/shm -maxdepth 1 -name "qb-*" 2>&1) ]]; do sleep 0.01; done
  echo "$answered answered"'

test_case 'a correct client is served beside hostile ones'
# Each row: transport, hostile clients, connections. Over shared memory each connection takes 3 MiB.
for row in 'shm 16 50' 'socket 9 1000'; do
  read -r transport peers connections <<<"$row"
  out=$("$cmapsim" serve --transport="$transport" -- bash -c "$beside" "$transport" "$connections")
  expected="$connections connected, 0 refused, no error
$peers
$peers answered"
  [[ $out == "$expected" ]] || fail "$transport: expected $expected, got: $out"
done

test_case 'the client alone chooses the largest message'
for transport in shm socket; do
  for size in 4096 1048576 2097152; do
    # shellcheck disable=SC2016 # the inner shell expands it
    out=$("$cmapsim" serve --transport="$transport" -- \
      bash -c '"$hostile" "$0" asks_for "$1" </dev/null' "$transport" "$size" 2>&1)
    [[ $out == "$size" ]] || fail "$transport: asked for $size, got $out"
  done
done

test_case 'with few descriptors, the service refuses connections with EMFILE, and open ones still work'
# shellcheck disable=SC2016 # the inner shell expands it
out=$(ulimit -n 200 && "$cmapsim" serve --transport=socket -- \
  bash -c '"$hostile" socket many 100 </dev/null' 2>&1)
[[ $out == *" refused, EMFILE" ]] || fail "200 descriptors: expected EMFILE, got: $out"

finish
