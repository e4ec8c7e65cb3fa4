#!/usr/bin/env bash
# Tests that a signal to `cmapsim run` also ends the program and all processes that it has started,
# with and without namespaces, and that a signal which kills its service is reported.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
mark=$work/mark

# The processes of a run have a mark in their arguments: a number of seconds.
processes() { grep -lsaF -f "$mark" /proc/[0-9]*/cmdline; }
sleepers() { grep -lszxF -f "$mark" /proc/[0-9]*/cmdline; }

# shellcheck disable=SC2317 # called by its name
without_namespaces() {
  # shellcheck disable=SC2016 # the inner shell expands it
  exec unshare --map-root-user sh -c \
    'echo 0 >/proc/sys/user/max_user_namespaces && exec setpriv --bounding-set=-all --inh-caps=-all "$@"' sh "$@"
}
# shellcheck disable=SC2317 # called by its name
with_namespaces() { exec "$@"; }

# killed SURROUNDINGS SIGNAL SLEEPERS ARGUMENT...: sends the signal to a run when it has started
# that many sleeping processes.
killed() {
  local surroundings=$1 signal=$2 expected=$3 pid
  shift 3
  count=$((count + 1))
  "$surroundings" "$cmapsim" run "$@" </dev/null 2>"$TEST_TMPDIR/err" >/dev/null &
  pid=$!
  # Waits without a limit: if the processes never start, the test's time limit ends it.
  until (($(sleepers | wc -l) >= expected)); do
    if [[ ! -d /proc/$pid ]]; then
      fail "$surroundings run $*: ended by itself: $(<"$TEST_TMPDIR/err")"
      return
    fi
    sleep 0.01
  done
  kill -s "$signal" "$pid"
  wait "$pid" 2>/dev/null
  # The keeper ends after the command, and by then no other process is left. This wait has a limit,
  # so that the message can name the processes that stay.
  for ((i = 0; i < 3000; ++i)); do
    [[ -n $(processes) ]] || return
    sleep 0.01
  done
  fail "$surroundings run $*: after SIG$signal there is still:"
  local file
  for file in $(processes); do
    tr '\0' ' ' <"$file" >&2
    kill -KILL "$(basename "$(dirname "$file")")"
  done
}

seconds=1000000
for surroundings in with_namespaces without_namespaces; do
  for signal in KILL TERM HUP INT; do
    test_case "SIG$signal, $surroundings"
    # Each run has another mark, also if the test runs twice at the same time.
    echo "$((seconds += 1)).$$" >"$mark"
    sleep=$(<"$mark")
    # A test program waits for a child. Another child has a session of its own.
    killed $surroundings $signal 2 --env=CMAPSIM_TESTS=1 -- bash -c "(setsid sleep $sleep &); sleep $sleep; true"
    # The program sleeps itself, in real time.
    killed $surroundings $signal 1 --real-time -- sleep "$sleep"
    killed $surroundings $signal 2 --real-time -- bash -c "(setsid sh -c 'sleep $sleep; true' &); exec sleep $sleep"
  done
done

test_case 'a signal that comes just as the directory of the world appears leaves nothing in /dev/shm'
early='import os, signal, subprocess, sys, time
for name in ("SIGTERM", "SIGHUP", "SIGUSR1", "SIGALRM") * 5:
    run = subprocess.Popen([sys.argv[1], "run", "--real-time", "--", "sleep", "1h"],
                           start_new_session=True)
    while run.poll() is None and not os.listdir("/dev/shm"):
        pass
    os.killpg(run.pid, signal.Signals[name])
    run.wait()
    end = time.monotonic() + 30
    while os.listdir("/dev/shm") and time.monotonic() < end:
        time.sleep(0.001)
    if os.listdir("/dev/shm"):
        sys.exit(name + " leaves " + str(os.listdir("/dev/shm")))'
ends 0 unshare --map-root-user --mount sh -c 'mount -t tmpfs tmpfs /dev/shm && exec "$@"' sh \
  python3 -c "$early" "$cmapsim"

test_case 'a crash of the simulated service is an internal error, and the program is not judged'
mkfifo "$work/input"
# shellcheck disable=SC2317 # called by its name
crash_service() {
  local family run_pid service
  # The service receives the signal when it next runs, which the request causes.
  "$cmapsim" run -- sh -c 'echo started; read -r _; corosync-cmapctl; sleep 1; echo continued' \
    <"$work/input" &
  run_pid=$! family=$!
  exec 3>"$work/input"
  until grep -q started "$work/out" || [[ ! -d /proc/$run_pid ]]; do sleep 0.01; done
  until service=$(pgrep -x -P "$family" cmapsim-cmap); do
    family=$(pgrep -d, -P "$family") || break
  done
  kill -ABRT "$service"
  exec 3>&-
  wait "$run_pid"
}
ends 2 crash_service
says 'internal error'
prints_just started

finish
