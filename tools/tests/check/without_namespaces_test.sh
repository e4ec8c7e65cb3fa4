#!/usr/bin/env bash
# Tests live checks on machines of CI that have no usable namespaces. The test runs under
# `cmapsim serve`, whose service stands for a corosync of that machine, and must notice nothing.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
unset XML_OUTPUT_FILE TEST_UNDECLARED_OUTPUTS_DIR TESTBRIDGE_TEST_ONLY
if [[ -z ${CMAPSIM_CONTROL-} ]]; then
  "$cmapsim" serve -- unshare --map-user=1000 true && exec "$cmapsim" serve -- "$0"
  echo 'SKIPPED: this machine has no namespaces in which it could imitate another one'
  finish
fi

readonly imitate=fixtures/isolation/without_namespaces
# Unlike another user of the machine, this one can read the test's files.
readonly as_user=(unshare --map-user=1000 --map-group=1000)
readonly as_root=(unshare --map-root-user)
readonly live=("$cmapsim" check --corosync=/usr/sbin/corosync --service=corosync --findings="$work/findings")

# A live check in real time would delete this file, as the remains of its own daemon.
touch /dev/shm/qb-1-2-3-of-the-machine
state_of_machine() {
  "$cmapsim" serve --tell=dump
  ls /dev/shm
}
closed_connections() { corosync-cmapctl -m stats -g stats.ipcs.global.closed | grep -o '[0-9]*$'; }
closed_before=$(closed_connections)
state_of_machine >"$work/before"

test_case 'two checks side by side, each with a daemon of its own'
"${as_root[@]}" $imitate container "${live[@]}" --cases=50 --transport=socket >"$work/beside" 2>&1 &
expect 0 'libcmap, live, shm' "${as_user[@]}" $imitate apparmor "${live[@]}" --cases=50 --transport=shm
prints 'no difference in 50 cases'
wait $! || fail "the check as root in a container: exit status $?" "$(<"$work/beside")"

in_container() { expect "$1" "$2" "${as_user[@]}" $imitate container "${@:3}"; }
in_container 0 'PASSED  ] 1 test' tools/cmap_test --gtest_filter=live_shm.dispatch/ONE/one_pending
few=("$cmapsim" check --transport=socket --cases=20 --clause=cmap_get.value --findings="$work/findings")
in_container 2 'does not support the transport "shm"' "$cmapsim" check --transport=shm --service-command=fixtures/services/cmap_server.py
in_container 2 'ipcmk uses System V IPC' "${few[@]}" --service-command='ipcmk --queue'

test_case 'a process that outlives its world does not keep the name cmap in the next one'
# Here that is the daemon, because only the shell ends with its parent. Each case of statistics gets
# a new world.
printf '#!/bin/sh\n/usr/sbin/corosync "$@"\nexit\n' >"$work/corosync"
chmod +x "$work/corosync"
in_container 0 'libcmap, live, shm' "$cmapsim" check --corosync="$work/corosync" --service=corosync \
  --transport=shm --jobs=1 --cases=3 --clause='cmap_keys.stats.ipcs'

test_case 'the real clock needs namespaces'
# The machine's daemon may be skipped, but not a named one.
in_container 2 'the daemon required by --real-time did not run: no namespaces' "${few[@]}" --real-time
prints 'apparmor=unconfined'
in_container 2 'no namespaces' "${few[@]}" --real-time --service-command=fixtures/services/cmap_server.py
driver=(--driver='python3 fixtures/drivers/driver.py' --transport=shm)
one=(tools/cmap_test "${driver[@]}" --gtest_filter=live_shm.dispatch/ONE/one_pending)
in_container 2 'the daemon given by --corosync did not run' "${one[@]}" --corosync=/usr/sbin/corosync
in_container 2 '--service=both: no namespaces' "${one[@]}" --service=both
in_container 0 'live_shm: the whole target is skipped: no namespaces' "${one[@]}"
in_container 2 '--service=both: no namespaces' "$cmapsim" check "${driver[@]}" --service=both --cases=1 \
  --clause=cmap_context_get.returns --findings="$work/findings"

test_case 'Ctrl-C, which a terminal sends to all processes of a job'
set -m
"${as_user[@]}" $imitate container "${live[@]}" >/dev/null 2>&1 &
set +m
until compgen -G '/dev/shm/cmapsim-*/*' >/dev/null || ! kill -0 $!; do sleep 0.05; done
kill -INT -- -$!
wait $!
[[ $? == 130 ]] || fail 'the check did not end by Ctrl-C'
# The directory is removed after the command has ended. The limit only serves the message below.
for ((i = 0; i < 600; ++i)); do
  compgen -G '/dev/shm/cmapsim-*' >/dev/null || break
  sleep 0.05
done

test_case 'the checks have not touched the machine'
state_of_machine >"$work/after"
same_files 'the keys or the files of the machine have changed' "$work/before" "$work/after"
(($(closed_connections) == closed_before + 1)) || fail "a check has connected to the machine's service"
finish
