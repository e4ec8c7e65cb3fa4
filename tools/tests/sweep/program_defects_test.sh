#!/usr/bin/env bash
# Tests who is to blame for a crash or a deadlock in a client library: the program that misuses it,
# or the library itself. The library's own defects do not change the exit status.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
clients=fixtures/programs/wrong

sweep() { search "$1" '' sweep "${@:2}"; }

# wrong_and_right OPTION...: in each row, the wrong client has one finding, and the right one has
# none.
wrong_and_right() {
  local client faults finding words
  while IFS='|' read -r client faults finding words; do
    sweep 1 --faults="$faults" "$@" -- "$clients/${client}_wrong"
    prints "finding: $finding"
    prints "$words"
    prints '1 finding'
    sweep 0 --faults="$faults" "$@" -- "$clients/${client}_right"
  done
}

test_case 'each wrong client has one finding, and its right version has none'
wrong_and_right <<'END'
frees_twice|service.reply.*|crash: cmap_get_string
retries_at_once|service.accept.*|retries without a pause: cmap_initialize|tries to connect 25 times
takes_one_event|host.epoll_wait.delay|silently stopped
works_in_handler|host.signal*|no end after signal
starves_signal|peer set * steadily|no end after signal|stays inside a single cmap_dispatch call
starts_thread_early|schedule|silently stopped
misses_new_member|peer set uint64, *|silently stopped|it calls cmap_track_add without CMAP_TRACK_ADD
reads_beside_callback|peer set* between two calls|silently stopped|threads use the same handle concurrently
trusts_event|slow callback*|crash: cmap_get_uint32|slow callback + peer delete, slow callback + peer set string
END
wrong_and_right --corosync <<'END'
multicast_unchecked|service.multicast.*|waits for ever: cpg_mcast_joined
trusts_event|slow callback*|crash: cmap_get_uint32|slow callback + peer delete, slow callback + peer set string
END
for seconds in 0 1000; do
  sweep 1 --corosync --faults='service.multicast.*' -- "$clients/multicast_unchecked_wrong" $seconds
  prints 'finding: gives up: cpg_mcast_joined'
  sweep 0 --corosync --faults='service.multicast.*' -- "$clients/multicast_unchecked_right" $seconds
done
search 1 'with schedule' fuzz --runs=200 -- "$clients/starts_thread_early_wrong"

test_case 'syslog is no pause'
sweep 1 --faults='service.accept.*' -- "$clients/retries_at_once_wrong" logs
prints 'tries to connect 25 times without a pause'
sweep 0 --faults='service.accept.*' -- "$clients/retries_at_once_right" logs

test_case 'wrong handles in the run without faults'
sweep 1 --faults=service.reply.delay -- "$clients/mixes_handles_wrong"
prints 'finding: unknown handle'
sweep 1 --faults=service.reply.delay -- "$clients/mixes_handles_wrong" reads
prints 'finding: handle used after finalize'
run 2 --strict -- "$clients/mixes_handles_wrong" reads
says 'note: mixes_handles_wrong calls cmap_get_uint32 with a handle that it has already finalized'
sweep 0 --faults=service.reply.delay -- "$clients/mixes_handles_right"

test_case 'the finding says what to correct'
while IFS='|' read -r client faults finding words; do
  sweep 1 --faults="$faults" -- "$clients/${client}_wrong"
  prints "finding: $finding"
  prints "$words"
  prints '1 finding'
  prints ': complete'
done <<'END'
empties_file|service.reply.*|emptied file|leaves limit.txt empty
ends_at_signal|host.signal*|silently stopped|when SIGHUP interrupts poll
file_gets_old|service kill*|cannot recover|does not read app.limit again
finalizes_twice|service.reply.*|handle used after finalize|calls cmap_finalize with a handle
forgets_to_read|service kill*|cannot recover|does not read app.limit again
keeps_tail|peer set* between two calls|wrong answer|the end of the old value is still in its buffer
leaves_connection|service.accept.delay|left open|1 file descriptor
list_ends_early|peer delete between two calls|wrong answer|is deleted after cmap_iter_next has listed it
lists_before_tracking|peer set* between two calls|wrong answer|before it calls cmap_track_add
polls_other_descriptor|peer set*|silently stopped|but never reads an event
reads_before_tracking|peer set* between two calls|wrong answer|before it calls cmap_track_add
trusts_length|peer set* between two calls|wrong answer|matches neither the old nor the new value
END
for client in empties_file file_gets_old finalizes_twice leaves_connection; do
  sweep 0 --faults='service*' -- "$clients/${client}_right"
done
for client in keeps_tail list_ends_early lists_before_tracking polls_other_descriptor reads_before_tracking trusts_length; do
  sweep 0 --faults='*peer*' -- "$clients/${client}_right"
done
sweep 0 --faults='host.signal*' -- "$clients/ends_at_signal_right"

test_case 'changes that only some trackers notice'
cat >"$work/limit.yaml" <<'END'
cmapsim: 1
added_keys: [{key: app.limit, value: uint32:3}]
END
while IFS='|' read -r client finding words; do
  sweep 1 --faults='*peer*' --plan="$work/limit.yaml" -- "$clients/${client}_wrong"
  prints "finding: $finding"
  prints "$words"
  prints '1 finding'
done <<'END'
expects_bytes|crash|with peer set binary
tracks_no_add|silently stopped|without CMAP_TRACK_ADD
tracks_prefix|wrong answer|mistakes app.limitcmapsim for app.limit
END
sweep 0 --faults='*peer*' --plan="$work/limit.yaml" -- "$clients/watcher_right"

test_case 'the search of another plan neither replaces nor removes a finding'
sweep 1 --faults='*peer*' --plan="$work/limit.yaml" -- "$clients/tracks_no_add_wrong"
cp -r "$work/findings/tracks_no_add_wrong" "$work/of_first_plan"
sed s/uint32:3/uint32:9/ "$work/limit.yaml" >"$work/other.yaml"
sweep 1 --faults='*peer*' --plan="$work/other.yaml" -- "$clients/tracks_no_add_wrong"
prints "$work/findings/tracks_no_add_wrong-"
other=$(echo "$work"/findings/tracks_no_add_wrong-*/*)
sweep 1 --again="$other" -- "$clients/tracks_no_add_wrong"
prints "$other"
diff -r "$work/findings/tracks_no_add_wrong" "$work/of_first_plan" || fail "$last" 'it has replaced a finding'

test_case 'situations that compare several runs'
cat >"$work/situations.yaml" <<'END'
cmapsim: 1
added_keys: [{key: app.text, value: 'string:"open"'}, {key: app.limit.a, value: uint8:1}]
steps: [{op: set, by: peer, after: 5s, key: disk.released, value: uint8:1}]
END
wrong_and_right --plan="$work/situations.yaml" <<'END'
cuts_text|peer set string|wrong answer|shows "text -" after changes to app.text
keeps_count|peer delete*|wrong answer|shows "2 limits" after changes to
misses_signal|host.signal*waits|no end after signal|if SIGTERM arrives after the program checks its signal flag
takes_silence|peer delete*|wrong answer|a change to disk.released is reverted
wakes_early|host.signal*sleep|wrong answer|when SIGUSR1 interrupts sleep, as if
END

test_case 'a callback of Python that ends with an exception'
cat >"$work/size.yaml" <<'END'
cmapsim: 1
steps:
  - {op: set, by: peer, after: 5s, key: app.size, value: 'string:"20"'}
  - {op: signal, signal: SIGTERM, after: 1m}
END
size=(--faults='peer set string' --plan="$work/size.yaml" -- /usr/bin/python3 "$clients/throws_in_callback.py")
sweep 1 "${size[@]}" wrong
prints 'an exception escapes from the callback, so the change is lost: "ValueError'
sweep 0 "${size[@]}" right

test_case 'a key that others change, and that the program does not track'
cat >"$work/role.yaml" <<'END'
cmapsim: 1
added_keys: [{key: app.role, value: 'string:"active"'}]
steps: [{op: set, by: peer, after: 2m, key: app.role, value: 'string:"passive"'}]
END
sweep 1 --faults='*peer*' --plan="$work/role.yaml" -- "$clients/keeps_old_role_wrong"
prints 'reconnects, but does not read app.role again'
sweep 0 --faults='*peer*' --plan="$work/role.yaml" -- "$clients/keeps_old_role_right"

test_case 'programs that go on after a failure, and have lost something by it'
cat >"$work/soon.yaml" <<'END'
cmapsim: 1
added_keys: [{key: app.limit, value: uint32:3}, {key: siren.east, value: uint8:1}]
steps:
  - {op: set, by: peer, after: 90s, key: app.limit, value: uint32:4}
  - {op: set, by: peer, after: 150s, key: app.limit, value: uint32:5}
  - {op: signal, signal: SIGTERM, after: 200s}
END
wrong_and_right --plan="$work/soon.yaml" <<'END'
drops_events|host.malloc*|wrong answer|an allocation fails during event handling
keeps_mark|service.reply.*|lost change|leaves alerts.muted set to uint8:1
listener_ends|service.reply.*|silently stopped|long after the fault it still does not print
END

test_case 'run notes events that are never read'
cat >"$work/change.yaml" <<'END'
cmapsim: 1
steps: [{op: set, by: peer, after: 1h, key: app.limit, value: uint32:7}]
END
run 0 --until=2h --plan="$work/change.yaml" -- "$clients/polls_other_descriptor_wrong"
says 'never read an event'
run 0 --until=2h --plan="$work/change.yaml" -- "$clients/polls_other_descriptor_right"
[[ $err != *note:* ]] || fail "$last" "$err"

test_case 'a crash of libqb, which any client can cause'
sweep 0 --faults='host.malloc.*' -- "$clients/frees_twice_right"
prints 'which do not count against the program'
prints '  crash: cmap_initialize'

test_case 'missing deletions'
cat >"$work/keys.yaml" <<'END'
cmapsim: 1
added_keys: [{key: app.limit, value: uint32:3}, {key: app.mode, value: uint32:4}]
END
sweep 1 --faults='service.reply.*' --plan="$work/keys.yaml" -- corosync-cmapctl -D app.
prints 'finding: lost change: cmap_iter_next'
prints 'the map still contains app.mode'
# A monitor that says why it ends is not a finding, whatever its status.
sweep 0 --faults='service kill*' -- corosync-cmapctl -t totem.

finish
