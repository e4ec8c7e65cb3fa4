#!/usr/bin/env bash
# Tests that what the machine denies cmapsim itself is no finding of a program of cmapsim-cc, and
# that the limits of the program's own stacks and locks are.
set -uo pipefail
# shellcheck source=testing/tests/cc_testing.sh
source testing/tests/cc_testing.sh
cd "$work" || exit 1
cmapsim-cc -o pool "$from/thread_pool.c" -lcmap || exit 1
export ASAN_OPTIONS=symbolize=0 # no stack is needed

test_case 'a file size limit'
for kib in 4 1000; do
  ends 2 prlimit --fsize=$((kib * 1024)) ./pool -runs=10 -seed=1
  says 'reached the file size limit'
done

test_case 'a directory that libFuzzer cannot write to'
TMPDIR=missing ends 2 ./pool -fork=1 -runs=10
says 'set TMPDIR to a writable directory'
mkdir -m 555 locked
# Root can write to any directory, unless it gives up that capability.
((EUID == 0)) && limited=(setpriv --bounding-set=-dac_override) || limited=()
ends 2 env -C locked "${limited[@]}" ../pool -jobs=1 -runs=10
says '; -jobs needs a writable working directory'

test_case 'a search restarts before the records of finished threads fill the memory'
fuzz 0 pool 1200 -rss_limit_mb=100
says 'restarting the fuzzer to release'
says 'of 1200 inputs'

test_case 'a thread gets the stack that it asks for'
cmapsim-cc -o threads "$from/thread_limits.c" -lcmap || exit 1
for kib in 512 1024; do
  fuzz 1 threads 0 -- dispatches $kib
  says 'stack-overflow'
done
fuzz 0 threads 30 -- dispatches 1100
fuzz 0 threads 30 -- reads 16

test_case 'a lock that cannot become free is a deadlock, even while another thread runs'
for way in upgrades:pthread_rwlock_wrlock crosses:pthread_rwlock_rdlock flocks:flock; do
  fuzz 77 threads 0 -- "${way%:*}"
  says "task 0: ${way#*:}"
done
for way in awaits-reader awaits-flock; do
  fuzz 0 threads 30 -- $way
done

test_case 'a program that is no fuzzer runs under fakeroot'
command -v fakeroot >/dev/null || skip_rest 'install the package fakeroot'
cmapsim-cc -o stats -x c - <<'END' || exit 1
#include <sys/stat.h>
int main(void) {
  struct stat status;
  return stat("/", &status) | lstat("/", &status) | fstat(1, &status) | status.st_uid;
}
END
ends 0 fakeroot ./stats

finish
