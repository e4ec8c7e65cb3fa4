#!/usr/bin/env bash
# Tests that the same program and plan give the same trace and the same system calls: runs each
# program of a table many times, from two directories, and half of the times on a busy machine.
#
#   bazel run //tools/tests:repeats -- 50               # 50 runs of each program; the test has 4
#   bazel run //tools/tests:repeats -- 100 corosync     # real programs beside the real corosync, as
#   root
#
# Prints the first lines in which a run differs from the first one.
set -uo pipefail

runs=${1:-4}
cmapsim=$PWD/tools/cmapsim
programs=$PWD/fixtures/programs
scripts=$programs/scripts
plans=$PWD/fixtures/plans/run
work=$(mktemp -d)
busy=()
trap 'kill -KILL "${busy[@]}" 2>/dev/null; rm -rf "$work"' EXIT
export PATH=$PATH:/usr/sbin

# Each line has an option of `run`, and a program with its arguments.
table="
--seed=1 corosync-cmapctl
--plan=$plans/tracking-over-days.yaml corosync-cmapctl -t test.a
--plan=$plans/tracking-over-days-by-socket.yaml corosync-cmapctl -t test.a
--plan=$plans/reload.yaml $programs/reconnecting
--plan=$plans/threads-in-turns.yaml $programs/threads
--seed=1 $programs/thread_kinds
--seed=1 $programs/sockets
--seed=1 $programs/sampler often 20
--seed=1 /usr/bin/python3 $programs/others/threads.py
--seed=1 /usr/bin/python3 $programs/others/cmap_client.py 6
--seed=1 /usr/bin/python3 $programs/others/subprocesses.py
--plan=$scripts/cluster.yaml $scripts/fence_agent.sh
--plan=$scripts/cluster.yaml $scripts/set_property.sh
--plan=$scripts/cluster.yaml $scripts/exporter.py
--seed=1 make -j4 -f $scripts/jobs.mk
--plan=$scripts/cluster.yaml corosync-notifyd -f -o
--corosync corosync-quorumtool -s
--seed=1 $programs/directories"
until=10d least=15
if [[ ${2-} == corosync ]]; then
  until=5s least=2
  echo 'corosync-qnetd -f -s off & exec corosync-qdevice -f' >"$work/qdevice.sh"
  export SBD_SYNC_RESOURCE_STARTUP=no
  table="
--corosync corosync-quorumtool -s
--corosync corosync-cfgtool -s
--corosync corosync-notifyd -f -o -n
--config=$plans/quorum-device.conf sh $work/qdevice.sh
--corosync sbd -W -W -P -P -c -ZZ watch
--corosync pacemakerd -f"
fi

# Enough busy processes to interrupt each run again and again.
for ((i = 0; i < 2 * $(nproc); ++i)); do
  while :; do :; done &
  busy+=($!)
  disown
done
mkdir -p "$work/0" "$work/1/a deeper directory"
directories=("$work/0" "$work/1/a deeper directory")

count=0 differing=0 tried=0
while read -r option program arguments; do
  [[ -n $program ]] || continue
  if ! command -v "$program" >/dev/null; then
    echo "skipped: $program is not here"
    continue
  fi
  tried=$((tried + 1))
  rm -f "$work"/*.log
  for ((run = 0; run < runs; ++run)); do
    if ((2 * run < runs)); then kill -STOP "${busy[@]}"; else kill -CONT "${busy[@]}"; fi
    # Programs ask for their directory, so each directory has a log of its own.
    log=$work/$((run % 2)).log
    options=(--until="$until" --trace="$work/trace" "$option")
    [[ $option != --config=* ]] || options+=(--corosync)
    if [[ -e $log ]]; then options+=(--same-as="$log"); else options+=(--world-log="$log"); fi
    # shellcheck disable=SC2086 # the arguments are words
    (cd "${directories[run % 2]}" && exec "$cmapsim" run "${options[@]}" -- "$program" $arguments) \
      >/dev/null 2>"$work/err" </dev/null
    if [[ ! -s $work/trace ]]; then
      echo "no trace of $program $arguments: $(<"$work/err")"
      exit 1
    fi
    count=$((count + 1))
    ((run == 0)) && cp "$work/trace" "$work/first"
    told=$(diff "$work/first" "$work/trace" | head -n 6; grep -A 2 -e '--same-as' "$work/err")
    rm "$work/trace"
    [[ -n $told ]] || continue
    differing=$((differing + 1))
    printf 'differs: run %s of %s\n%s\n' "$run" "$program $arguments" "$told"
  done
done <<<"$table"

echo "$count runs of $tried programs, $differing differ"
((differing == 0 && tried >= least))
