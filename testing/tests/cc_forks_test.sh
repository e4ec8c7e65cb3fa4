#!/usr/bin/env bash
# Tests programs of cmapsim-cc that start other processes.
set -uo pipefail
# shellcheck source=testing/tests/cc_testing.sh
source testing/tests/cc_testing.sh
cd "$work" || exit 1
export ASAN_OPTIONS=symbolize=0 OUTSIDER=$$
cmapsim-cc -o forks "$from/forks.c" -lcmap || exit 1

test_case 'ways of forking'
# Each way of forking must pass with the empty input, and must reach the callback with the one
# stored input that changes app.stop.
fuzz 77 forks 5000 -- none
mv crash stop
touch empty kept
for way in daemon twice script vfork polls-script orphan third-worker watches-helper leaves-thread \
  inherits inherits-from-waiting commands; do
  ends 0 ./forks empty -- $way
  ends 77 ./forks stop -- $way
  says 'key: app.stop'
done
cmapsim-cc -DTARGET -o target "$from/forks.c" -lcmap || exit 1
fuzz 0 target 0
says 'continued as the child'
[[ ! -e made ]] || fail commands 'a command has run'
[[ -e kept ]] || fail destructor 'it has removed a real file'

test_case 'ways of waiting for a child'
cmapsim-cc -o children "$from/children.c" -lcmap || exit 1
for way in output cloexec cloexec-last sigchld wnohang in-callback polls-output spawns dumps hook; do
  CMAPSIM_FUZZ_FAULTS=delays fuzz 77 children 2000 -- $way
done
for way in awaits-byte polls-byte polls-ready semaphore; do
  fuzz 2 children 500 -- $way
  says 'the program waited for a child'
done
for way in loop-sleeps loop-with-timer loop-with-thread; do
  fuzz 0 children 100 -- $way
done
fuzz 0 children 0 -- dumps
says 'note: both the parent and the child call corosync after a fork'
for way in command exit-code; do
  CMAPSIM_FUZZ_FAULTS=delays fuzz 2 children 500 -- $way
  says 'of the inputs aborted after'
  says 'so the abort may not be a real defect'
done

test_case 'a family of processes prints what it prints on Linux'
cc -o plain "$from/forks.c" -lcmap || exit 1
./plain family alone >on-linux || fail family 'it has failed on Linux'
ends 77 ./forks empty -- family
sed -n "/^The end of the program's output/,/^\$/s/^  //p" "$work/err" | diff on-linux - ||
  fail "$last" 'expected the output that it has on Linux'

test_case 'what is not simulated is named, with the command that can run it'
fuzz 2 forks 0 -- needs-command
fuzz 2 forks 0 -- queues-value
says 'the program uses a feature that fuzzers built with cmapsim-cc do not simulate: sigqueue that sends a value'
says 'cmapsim fuzz -- PROGRAM'
fuzz 2 forks 0 -- awaits-exec
says 'the program uses a feature that fuzzers built with cmapsim-cc do not simulate: execv;'
fuzz 2 forks 0 -- executes
says 'the program uses a feature that fuzzers built with cmapsim-cc do not simulate: execv;'
says 'cmapsim fuzz --corosync -- PROGRAM'
echo 'int cpg_initialize(); int (*kept)() = cpg_initialize;' >group.c
cmapsim-cc -o with_group "$from/forks.c" group.c -lcmap -lcpg || exit 1
fuzz 2 with_group 0 -- queues-value
says 'cmapsim fuzz -- PROGRAM'
finish
