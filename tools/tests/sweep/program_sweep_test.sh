#!/usr/bin/env bash
# Tests sweeps of programs: small clients with one defect each, and a correct version of each.
# shellcheck disable=SC2016 # what the inner shells expand
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
clients=fixtures/programs/wrong

# sweep STATUS TEXT ARGUMENT...: expects this exit status, and TEXT on standard output or error.
sweep() { search "$1" "$2" sweep "${@:3}"; }

test_case 'each defect gives a finding of the right kind, with the faults that show it'
# program_defects_test.sh has more.
while IFS='|' read -r client faults kind; do
  sweep 1 "finding: $kind" --faults="$faults" -- "$clients/${client}_wrong"
  prints ': complete'
done <<'END'
error_is_absence|service.*|wrong answer
list_is_complete|service.reply.*|wrong answer
memory_unchecked|host.malloc.*|crash
retries_without_pause|service.connection.*|livelock
deaf_while_away|service kill*|no end after signal
expects_value|peer *|crash
ignores_dispatch|service kill*|livelock
leaks_handles|service kill*|left open
tracks_twice|service.reply.*|wrong answer
trusts_type|peer *|crash
END

test_case 'a change that the plan makes must be reacted to, whatever changes after it'
cat >"$work/changes.yaml" <<'END'
cmapsim: 1
steps:
  - {op: set, by: peer, after: 1h, key: app.limit, value: uint32:7}
  - {op: set, by: peer, after: 2h, key: app.other, value: uint32:1}
  - {op: signal, signal: SIGTERM, after: 3h}
END
sweep 1 'finding: silently stopped' --plan="$work/changes.yaml" --faults=host.send.delay -- $clients/tracks_late_wrong
prints '"limit 7" after a change to app.limit'
sweep 0 'no finding' --plan="$work/changes.yaml" --faults=host.send.delay -- $clients/watcher_right

test_case 'memory that is kept at each change'
cat >"$work/names.yaml" <<'END'
cmapsim: 1
steps:
  - {op: set, by: peer, after: 1h, key: app.name, value: 'string:"b"'}
  - {op: signal, signal: SIGTERM, after: 2h}
END
sweep 1 'finding: memory grows' --plan="$work/names.yaml" --faults='*times' -- $clients/keeps_text_wrong
sweep 0 'no finding' --plan="$work/names.yaml" --faults='*times' -- $clients/keeps_text_right

test_case 'the correct versions have no finding; for those with many points, one shard runs'
while read -r client part; do
  sweep 0 'no finding' --shard="$part" -- "$clients/${client}_right"
  prints ': complete'
done <<'END'
error_is_absence 1/2
list_is_complete 1/8
memory_unchecked 1/2
retries_without_pause 2/2
set_unchecked 1/1
watcher 1/8
END

test_case 'a defect in an error path takes two faults'
sweep 0 'no finding' --faults='service.reply.*' -- $clients/retry_unchecked_wrong
sweep 1 'finding: lost change' --faults='service.reply.*' --pairs -- $clients/retry_unchecked_wrong
[[ $out == *"fault pairs: "*": complete"* ]] || fail 'pairs' "they are not complete" "$out"
sweep 0 'no finding' --faults='service.reply.*' --pairs -- $clients/retry_unchecked_right
sweep 0 'no finding' --faults='service[ .][pk]*' --pairs -- $clients/watcher_right

test_case 'the files of a finding'
sweep 1 '1 finding' --faults='service.*' -- $clients/set_unchecked_wrong
prints 'finding: lost change'
prints ': complete'
directory=$(echo "$work"/findings/set_unchecked_wrong/lost-change-*)
for file in finding.txt plan.yaml output.diff trace.txt; do
  [[ -s $directory/$file ]] || fail "$directory" "there is no $file"
done
run 0 --plan="$directory/plan.yaml" -- $clients/set_unchecked_wrong

test_case 'fuzz makes the same runs from the same seed, whatever --jobs is, and continues from its corpus'
for jobs in 1 3; do
  search 1 'finding: wrong answer: cmap_iter_next' fuzz --runs=100 --jobs=$jobs --corpus="$work/corpus-$jobs" \
    -- $clients/list_is_complete_wrong
done
diff -r "$work/corpus-1" "$work/corpus-3" || fail "fuzz" "the corpus depends on the jobs"
cases=("$work"/corpus-1/*.yaml)
search 1 'finding: wrong answer' fuzz --runs=${#cases[@]} --corpus="$work/corpus-1" -- $clients/list_is_complete_wrong

test_case 'a correct daemon has no finding, over both transports'
search 0 'no finding' fuzz --runs=64 -- $clients/watcher_right

test_case 'for a program with threads, fuzz generates their turns'
search 1 'with schedule' fuzz --runs=256 -- $clients/threads_unlocked_wrong

test_case 'large programs of Debian'
cat >"$work/version.py" <<'END'
import ctypes, subprocess
lib = ctypes.CDLL("libcmap.so.4")
handle, version = ctypes.c_uint64(), ctypes.c_uint32()
if lib.cmap_initialize(ctypes.byref(handle)) != 1:
    raise SystemExit("no connection")
got = lib.cmap_get_uint32(handle, b"totem.version", ctypes.byref(version))
lib.cmap_finalize(handle)
if got != 1:
    raise SystemExit("no version")
print(subprocess.check_output(["/bin/echo", "version", str(version.value)], text=True), end="")
END
while read -r program words; do
  if type -P "$program" >/dev/null; then
    eval "sweep 0 'no finding' $words"
  else
    echo "skipped: $program is not installed"
  fi
done <<'END'
/usr/bin/python3 --faults='service.reply.error*' --snapshot=main -- /usr/bin/python3 "$work/version.py"
/usr/bin/python3 --faults='host.pipe2.errno*' --jobs=1 -- /usr/bin/python3 "$work/version.py"
/usr/bin/perl --faults='host.*.delay' -- /usr/bin/perl -e 'my %h = (a => 1, b => 2); print keys %h, "\n"'
corosync-notifyd --faults='service.reply.error*' -- corosync-notifyd -f -o
END

test_case 'a shell ends by the signal that it gets, as it should'
sweep 0 'no finding' --faults='host.signal SIGINT*' -- sh -c 'echo "$(echo token 1000)"'

test_case 'programs that cannot be swept, or show little, and what to do'
sweep 2 'it needs a terminal, ' -- /bin/sh -c 'echo "stdin is not a terminal" >&2; exit 1'
sweep 2 'exits with status 1 without a message; it may need arguments' -- /bin/false
sweep 2 'a plan or a program is required'
sweep 2 'cannot find the program nothing-like-it' -- nothing-like-it
sweep 2 'fails even without faults: it exits with status 1' -- corosync-cmapctl -g no.such.key
sweep 0 'no finding' --faults='service.*' --expect-exit=1 -- corosync-cmapctl -g no.such.key
sweep 2 'is not repeatable even without faults' -- /bin/sh -c ': | readlink /proc/self/fd/0'
sweep 2 'expected an extended regular expression' --ignore='(' -- corosync-cmapctl
sweep 2 'the program is the client' --plan=fixtures/plans/scenarios/backlog.yaml -- corosync-cmapctl

finish
