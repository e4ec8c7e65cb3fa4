#!/usr/bin/env bash
# Tests that a sweep's status 0 means that the program was judged: values, times and reactions that
# are easy to overlook, programs that cannot be judged, and a problem that is not the program's.
# shellcheck disable=SC2016 # what the inner shells expand
set -uo pipefail
# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
clients=fixtures/programs/wrong
scripts=fixtures/programs/scripts

sweep() { search "$1" "$2" sweep "${@:3}"; }

cat >"$work/limit.yaml" <<'END'
cmapsim: 1
added_keys: [{key: app.limit, value: uint32:10}, {key: app.mode, value: 'string:"careful"'}]
steps:
  - {op: set, by: peer, after: 20s, key: app.limit, value: uint32:20}
  - {op: set, by: peer, after: 35s, key: app.limit, value: uint32:30}
  - {op: signal, signal: SIGTERM, after: 12m}
END
limit=--plan=$work/limit.yaml

test_case 'each wrong client has one finding, and its right version has none'
while IFS='|' read -r client argument faults words; do
  sweep 1 "$words" "$limit" --faults="$faults" -- "$clients/${client}_wrong" ${argument:+"$argument"}
  prints '1 finding'
  sweep 0 'no finding' "$limit" --faults="$faults" -- "$clients/${client}_right" ${argument:+"$argument"}
done < <(rows_of_part <<'END'
shows_zero||service.reply.error*|outputs "limit 0" instead of reporting an error
exits_with_zero||service.*|but exits with status 0
counts_twice||service.reply.error*|counts changes twice: it outputs "2 changes" instead of "1 changes"
trusts_listed_length||*between two calls|app.mode gets shorter after cmap_iter_next
thread_tracks_late||*between two calls|never sees the new value of app.limit (uint32:20)
loses_wake_up||peer set uint32|changes twice within 2ms
serves_stale||service kill|continues to print "app_limit 10"
serves_stale|/run/metrics|service kill|"/run/metrics: app_limit 0" instead of reporting an error; it treats the failure as a missing key
serves_stale|-|service kill|continues to print "round
keeps_role||service kill|acts as the leader: it does not remove "/run/role: leader"
stays_leader||service kill|acts as the leader: it keeps producing "running the job"
stays_leader|/run/leader|service kill|acts as the leader: it does not remove "/run/leader is empty"
stays_leader|-|service kill|acts as the leader: it never retracts "elected"
named_leader|fence-watch|service kill|acts as the leader: it never retracts "in charge"
named_leader|handing over|service kill|acts as the leader: it never retracts "in charge"
reacts_elsewhere||service kill, start|does not log "syslog: limit 7"
reacts_elsewhere|/run/limit|service kill, start|does not write "/run/limit: limit 7"
END
)

test_case 'a finding says what the trace shows'
while IFS='|' read -r client faults words; do
  sweep 1 "$words" --faults="$faults" -- "$clients/${client}_wrong"
  [[ $out != *'keeps running'* && $out != *'program continues'* && $out != *'double free, because'* ]] || fail "$last" 'says more than happens' "$out"
  sweep 0 'no finding' --faults="$faults" -- "$clients/${client}_right"
done <<'END'
misses_new_key|peer set*|ignores the key nodelist.node.1.name if it is added after startup
misses_new_key|peer set*|because it calls cmap_track_add without CMAP_TRACK_ADD
shares_handle|host.send.delay|threads use the same handle concurrently, and can get each other's replies: cmap_get_uint32 of
END
sweep 0 'no finding' --faults='peer set*' -- "$clients/misses_new_key_right" nodelist.node.0.name
sweep 1 'threads use the same handle concurrently' --faults=host.send.delay -- "$clients/shares_handle_wrong" together
sweep 1 'the affected call is cmap_initialize_map, in the command corosync-cmapctl -g totem.version' \
  --faults='service.reply.error*MEMORY' -- sh -c 'corosync-cmapctl -g totem.version 2>/dev/null; true'

if is_long_part; then
  # A complaint that comes with each failed call is no resignation, whatever its words.
  sweep 1 'never retracts "in charge"' "$limit" --faults='service kill' -- bash -c \
    'exec "$0" app 2> >(sed -u "s/^app: error/cmap has returned/")' $clients/named_leader_wrong

  # A word in a name does not admit that a value is unknown.
  for name in stale-watch unknown; do
    sweep 1 "the program outputs \"$name: limit 0" "$limit" --faults='service.reply.error*MEMORY' -- sh -c \
      '"$1" | sed "s/^/$0: /"' $name $clients/shows_zero_wrong
  done

  # A script may have one line for a missing key and for an error.
  sweep 0 'no finding' "$limit" --faults='service.reply.error*MEMORY' -- sh -c \
    'for i in 1 2 3; do sleep 15; corosync-cmapctl -g app.limit 2>/dev/null | grep . || echo -; done'
fi

# A change that comes after the program's end does not excuse half an answer.
sweep 1 'but exits with status 0' "$limit" --faults='service.reply.error*MEMORY' -- sh -c \
  'corosync-cmapctl -g app.limit 2>&1 | grep = || exit 1; corosync-cmapctl -g app.mode; true'

test_case 'a race is one finding, whatever shows it'
for client in thread_tracks_late loses_wake_up; do
  sweep 1 '1 finding' "$limit" -- "$clients/${client}_wrong"
done

test_case "the defect of a program is not the libraries' too"
sweep 1 '1 finding' "$limit" --faults='host.send.errno*' -- $clients/shows_zero_wrong
[[ $out != *'do not count against the program'* ]] || fail "$last" "$out"

test_case 'a runtime that has no memory is not the program'
if rustc --version >/dev/null 2>&1; then
  cat >"$work/version.rs" <<'END'
#[link(name = "cmap")]
extern "C" { fn cmap_initialize(handle: *mut u64) -> i32; }
fn main() { std::process::exit(unsafe { cmap_initialize(&mut 0) } - 1) }
END
  ends 0 rustc -o "$work/version" "$work/version.rs"
  sweep 0 'no finding' --faults='host.mmap.errno*' -- "$work/version"
else
  echo 'skipped: Rust (rustc is not installed)'
fi
sweep 0 'no finding' --faults='host.[mc]alloc.errno*' --shard=1/4 -- perl -e 'print "ready\n"'

test_case 'programs that cannot be judged'
sweep 2 'never calls libcmap, ' -- perl -e 'print "ready\n"'
search 2 'never calls libcmap, ' fuzz --runs=1 -- true
echo '{cmapsim: 1, faults: [{fault: service.reply.drop, nth: 2}]}' >"$work/drop.yaml"
sweep 2 'hangs even without faults: cmap_get does not return' --plan="$work/drop.yaml" \
  -- corosync-cmapctl -g totem.version

# A run without a verdict is no pass.
ends 0 cc -o "$work/waits" fixtures/programs/others/waits_busily.c -lcmap -pthread
schedules=(--faults=schedule --cpu-limit=1s)
sweep 2 'not complete: 1 run could not be judged' "${schedules[@]}" --junit="$work/waits.xml" -- "$work/waits"
grep -q '<error message="1 run could not be judged' "$work/waits.xml" || fail "$last" "$(<"$work/waits.xml")"
sweep 0 'no finding' "${schedules[@]}" -- "$work/waits" yields
# A full trace is judged if the program may wait for ever, as for a change that does not last.
ends 0 cc -o "$work/polls" fixtures/programs/others/polls_often.c -lcmap
write_plan 'added_keys: [{key: app.limit, value: uint32:10}]
steps: [{op: set, by: peer, after: 15ms, key: app.limit, value: uint32:20}]'
sweep 0 'no finding' --plan="$work/plan.yaml" --faults='peer set uint32' -- "$work/polls"
sweep 2 'the trace reaches its size limit' --plan="$work/plan.yaml" --faults='service.reply.error*AGAIN' --shard=1/2 \
  -- "$work/polls" stuck

test_case 'a server, and the recipe for it'
sweep 2 'it waits for requests on a socket' -- $scripts/http_exporter.py
if type -P curl >/dev/null; then
  ask=(--faults='service kill' -- "$scripts/ask_server.sh" localhost:9664 "$scripts/http_exporter.py")
  sweep 1 'corosync_totem_version 0' "${ask[@]}" wrong
  sweep 0 'no finding' "${ask[@]}"
else
  echo 'skipped: the recipe for servers (curl is not installed)'
fi

test_case "the program's surroundings"
of_key=(-- sh -c 'corosync-cmapctl -g "$KEY" 2>/dev/null; true')
sweep 1 'does not print "totem.version' --env=KEY=totem.version --faults='service kill' "${of_key[@]}"
grep -q 'run --env=KEY=totem.version ' "$work"/findings/corosync-cmapctl*/*/finding.txt ||
  fail "$last" 'no --env'
KEY=totem.version search 1 'wrong answer' fuzz --env=KEY --runs=20 "${of_key[@]}"
sweep 2 'is not set in the environment' --env=NO_SUCH_VARIABLE -- true
sweep 0 'no finding' --faults='service.reply.*' -- $clients/exits_with_zero_right 3>"$work/log"
[[ $out != *'cannot use a snapshot'* ]] || fail "$last" 'it has lost a snapshot' "$out"
# Bazel's time limit ends the search, although an argument of the program looks like --for.
ends 0 env -u TEST_UNDECLARED_OUTPUTS_DIR -u XML_OUTPUT_FILE TEST_TIMEOUT=2 timeout 300 \
  tools/client_test fuzz --runs=100000000 --output="$work/findings" -- $clients/exits_with_zero_right --foreground

finish
