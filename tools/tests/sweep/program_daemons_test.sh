#!/usr/bin/env bash
# Tests sweeps beside the real corosync: small daemons with one defect each, and the recipes of
# docs/guides/programs.md for the programs that this machine has.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
member=fixtures/programs/wrong/member
PATH=$PATH:/usr/sbin

# sweep STATUS TEXT FAULTS ARGUMENT...: expects this exit status, and TEXT in what it prints.
sweep() { search "$1" "$2" sweep --corosync --jobs=1 --faults="$3" "${@:4}"; }

test_case 'each defect has its kind'

# A short life keeps the runs quick.
printf 'cmapsim: 1\nsteps: [{op: signal, signal: SIGTERM, after: 4s}]\n' >"$work/short.yaml"
short=--plan=$work/short.yaml
while IFS='|' read -r defect faults kind; do
  sweep 1 "finding: $kind" "$faults" "$short" -- $member "$defect"
done <<'END'
gives_up|service sync|gives up
leaves_child|service kill|children left behind
vouches|service stop*|misses a standstill
trusts_peer|*SIGKILL*|crash
multiplies|service kill, start, kill*|retries multiply
END

if is_long_part; then
  sweep 1 'finding: livelock' 'service kill, start, kill*' "$short" -- $member spins_later
  sweep 1 'finding: cannot recover' '*start + service sync' "$short" -- $member forgets_group
  # The plan of a finding lasts as long as its words say.
  finding=$(grep -l '5m after corosync is back' "$work"/findings/member*/*/finding.txt)
  [[ $(tail -n 1 "${finding%/*}/trace.txt") =~ ^3[0-9]{11}\  ]] || fail 'the end of the run' "$(<"${finding%/*}/plan.yaml")"
fi

test_case 'degraded clusters, and the defects of the tools that a script starts there'

if is_long_part; then
  report=fixtures/programs/scripts/cluster_report.py
  sweep 0 'no finding' 'unusual*' -- $report
  for row in without-quorum:quorum with-a-dead-link:link with-a-quorum-device:device without-node-names:names; do
    expect 0 "unusual: ${row#*:}" cat "$work/findings/cluster_report.py.clusters/${row%:*}.txt"
  done
  sweep 1 'traceback in a cluster with a dead link' '*link' -- $report link
  finding=$(echo "$work"/findings/cluster_report.py/crash-*)
  run 1 --corosync --plan="$finding/plan.yaml" -- $report link
  [[ $err != *'had no effect'* ]] || fail "$last" "$err"
  search 1 '1 finding' sweep --corosync --again="$finding" -- $report link
  search 2 'add --corosync' sweep --again="$finding" -- corosync-cmapctl
  sweep 0 'corosync-quorumtool is killed by SIGSEGV' 'host.malloc*' -- sh -c 'corosync-quorumtool -s >/dev/null; exit'
  sweep 0 'defects in libcmap or libqb' 'host.send.errno ENOBUFS*' \
    -- python3 -c 'import subprocess; exit(subprocess.run(["corosync-quorumtool"], capture_output=True).returncode)'
  # The other services do send CS_ERR_TRY_AGAIN.
  sweep 1 'finding: gives up' 'service.reply.error*AGAIN' "$short" -- $member gives_up
  [[ $out != *'never sends'* ]] || fail "$last" "$out"
fi

# The commands that a finding prints run beside the real corosync, too.
finding=$(echo "$work"/findings/member*/retries-multiply*/finding.txt)
[[ $(grep -c -- ' --corosync ' "$finding") == 3 ]] || fail 'commands of a finding' "$(<"$finding")"
# Its steps shift the numbers of the calls, which is no difference from the baseline run.
grep -q 'Common to both runs' "$finding" || fail 'the first difference' "$(<"$finding")"
again=$(grep -e --again= "$finding" | sed "s| -- | --output=$work/again -- |")
again=$(PATH=$PWD/tools:$PATH sh -c "$again" 2>&1)
[[ $again == *'finding: retries multiply'* ]] || fail '--again' "$again"

sweep 0 'no finding' 'service *' "$short" -- $member waits
sweep 0 'no finding' 'service kill' "$short" -- $member ends
search 0 '' fuzz --corosync "$short" --runs=4 --jobs=1 -- $member waits

test_case 'a sample is never complete'
echo '{cmapsim: 1, steps: [{op: signal, signal: SIGTERM, after: 1500ms}]}' >"$work/shorter.yaml"
sweep 0 ': a sample' 'host.*' --plan="$work/shorter.yaml" -- $member waits
sample='^no finding in a sample: ([0-9]+) of ([0-9]+) faults were tried; use --every-point to try them all$'
[[ $(grep -v '^cmapsim: \|^sweep' <<<"$out" | tail -n 1) =~ $sample && $out != *complete* &&
  ${BASH_REMATCH[1]} -lt ${BASH_REMATCH[2]} ]] || fail "$last" 'no sample in the last line' "$out"
# --for takes no sample, so the shards with and without it divide different faults.
shard() { "$cmapsim" sweep --corosync --faults='host.*' --plan="$work/shorter.yaml" --findings="$work" \
  --shard="$1/50" --json="$work/$1.json" "${@:2}" -- $member waits >/dev/null 2>&1; }
shard 1
shard 2 --for=1h
call 2 report --strict "$work/1.json" "$work/2.json"
says '2.json is a shard of a different search'

test_case 'real programs'

sweep 0 'no finding' 'service.accept.refuse EAGAIN' -- corosync-quorumtool -s
sweep 0 'no finding' 'service.accept.refuse EAGAIN' -- corosync-cfgtool -s
run 1 --corosync --plan="$plans/quorumtool-without-memory.yaml" -- corosync-quorumtool -s
says 'crash SIGSEGV'

has() { # has PROGRAM [root]
  command -v "$1" >/dev/null && [[ -z ${2-} || $EUID == 0 ]] && return
  echo "left out: $1 is not installed, or needs root"
  return 1
}
daemon='the program is a daemon'
if has corosync-notifyd; then
  sweep 0 "$daemon" 'service kill' "$short" -- corosync-notifyd -f -o -n
  run 0 --corosync --plan="$plans/quorum-never-told.yaml" -- corosync-notifyd -f -o -n
  says 'Could not connect to corosync(quorum)'
  [[ $err != *quorate* ]] || fail "$last" 'it has told of quorum' "$err"
fi
if has corosync-qdevice root && has corosync-qnetd; then
  sweep 0 "$daemon" 'service sync' "$short" --config="$plans/quorum-device.conf" -- \
    sh -c 'corosync-qnetd -f -s off & exec corosync-qdevice -f'
  run 1 --corosync --config="$plans/quorum-device.conf" --plan="$plans/qdevice-long-timeout.yaml" -- corosync-qdevice -f
  says 'crash SIGSEGV'
fi
if has sbd root; then
  sbd=(env SBD_SYNC_RESOURCE_STARTUP=no sbd -W -W -P -P -c -ZZ watch)
  sweep 0 "$daemon" 'service stop*' "$short" -- "${sbd[@]}"
  run 0 --corosync --plan="$plans/sbd-spins.yaml" --trace="$work/trace" -- "${sbd[@]}"
  grep -qE '\| processes .* worked=[0-9]{10}' "$work/trace" || fail "$last" 'it does not spin'
  run 0 --corosync --plan="$plans/sbd-aborts.yaml" --trace="$work/trace" -- "${sbd[@]}"
  [[ $(grep -c ' sbd fork result=' "$work/trace") == 2 ]] || fail "$last" 'it has only one watcher'
fi
# Its daemons have a user of their own, whom a namespace may lack.
if has pacemakerd root && chown hacluster "$work/out"; then
  sweep 0 "$daemon" 'service sync' "$short" -- pacemakerd -f
  run 0 --corosync --plan="$plans/pacemaker-freed-name.yaml" --until=3s -- \
    sh -c 'pacemakerd -f & sleep 2; grep crit: /var/log/pacemaker/pacemaker.log'
  prints 'share the same cluster nodeid'
  run 1 --corosync --plan="$plans/pacemakerd-freed-timer.yaml" --until=20s -- pacemakerd -f
  says 'crash SIGSEGV'
fi

finish
