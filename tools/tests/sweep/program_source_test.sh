#!/usr/bin/env bash
# Tests that a finding of a program leads to its source, and what its directory has.
set -uo pipefail
# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh

client=fixtures/programs/debugged
wrong=fixtures/programs/wrong
at() { echo "debugged.c:$(grep -n "$1" $client.c | cut -d : -f 1)"; }
errors=--faults='service.reply.error*'
# opens TEXT: the command that the sweep has printed shows the text in gdb.
opens() {
  local command
  command=$(sed -n 's/^  debug: //p' <<<"$out" | head -n 1)
  CMAPSIM_GDB='gdb -nx -batch' expect "$1" "$2" env PATH="$PWD/tools:$PATH" sh -c "$command"
}

test_case 'a crash has its place, its caller and a command for gdb'
id=crash-cmap_get_string-service.reply.error-CS_ERR_NO_MEMORY
search 1 "called from main at $(at 'reads here')" sweep "$errors" --json="$work/found.json" \
  -- env A=1 $client totem.cluster_name
prints "crash SIGSEGV in Width at $(at 'crashes here')"
prints "findings/debugged/$id-in-Width"
opens 1 'Width (text=0x0)'
expect 0 "Width at $(at 'crashes here')" jq -r '.[0].findings[0].wrong_in' "$work/found.json"
expect 0 'Where the run diverges from the baseline run:' cat "$work/findings/debugged/$id-in-Width/finding.txt"
prints ' * 0 service.reply.error'
prints 'Standard output (- baseline, + this run):'

test_case 'expectations of a build without symbols, and of earlier versions, have no function'
for known in "$id" "$id-in-Width"; do
  echo "known: [{finding: $known, reason: later}]" >"$work/known.yaml"
  search 0 'known: 1 finding' sweep "$errors" --expectations="$work/known.yaml" -- $client totem.cluster_name
done
strip -o "$work/stripped" $client
search 1 'stripped has no debugging information; build it with -g' sweep "$errors" -- "$work/stripped" totem.cluster_name
prints "findings/stripped/$id"$'\n'
if [[ -e /var/lib/dpkg/info/corosync.list ]] && ! dpkg-query -W corosync-dbgsym &>/dev/null; then
  search 1 'install the package corosync-dbgsym' sweep "$errors" -- corosync-cmapctl -g totem.version
fi

test_case 'findings without a crash have a second place too'
while IFS='|' read -r name faults words code; do
  line=$(grep -n -- "$code" "$wrong/$name.cc" | head -n 1 | cut -d : -f 1)
  search 1 "${name}_wrong $words in main at $name.cc:$line"$'\n' sweep --faults="$faults" -- "$wrong/${name}_wrong"
done <<'END'
error_is_absence|service.reply.error*|prints that line|no version is set
finalizes_twice|service.reply.error*|makes the invalid call|^  cmap_finalize
misses_signal|host.signal*|waits|[ (]poll(
list_is_complete|service.reply.error*|makes its next call|cmap_iter_finalize
END
search 1 "already finalized, in main at finalizes_twice.cc:$(grep -n 'if (kWrong)' $wrong/finalizes_twice.cc | cut -d : -f 1)" \
  sweep -- $wrong/finalizes_twice_wrong
prints 'injected into cmap_get_uint32, which returns CS_ERR_NO_MEMORY'
expect 0 'fault: host.malloc.errno' cat "$work"/findings/finalizes_twice_wrong-*/*host.malloc.errno*/plan.yaml
# So do defects of the libraries.
search 0 'which do not count' sweep --faults='host.send.*' -- "$wrong/list_is_complete_wrong"
[[ $out != *'_wrong+0x'* ]] || fail "$last" "$out"

test_case 'the child spins, while its parent is idle'
search 1 'finding: livelock' sweep --faults=service.connection.close \
  -- sh -c "$wrong/retries_without_pause_wrong; exit"
directory=$(echo "$work"/findings/retries_without_pause_wrong/livelock*)
opens 1 'client.h:'
says_in=$(sed -n '/^Where the program loops/,/^$/p' "$directory/finding.txt")
[[ $says_in == *'in retries_without_pause_wrong'*'retries_without_pause.cc:'* ]] || fail "$directory" "$says_in"
(($(du -sb "$directory" | cut -f 1) < 5000000)) || fail "$directory" 'it has 5 MB or more'
grep -q '^\.\.\. lines [0-9]* to [0-9]* are left out' "$directory/trace.txt" || fail "$directory" 'the trace is whole'

test_case "the command that repeats a livelock ends as one, and not by the plan's later SIGTERM"
search 1 'finding: livelock' sweep --faults='service kill*' -- "$wrong/ignores_dispatch_wrong"
command=$(sed -n '/^Repeat it:/{n;p;q}' "$work"/findings/ignores_dispatch_wrong/livelock*/finding.txt)
expect 1 'cmapsim: livelock' env PATH="$PWD/tools:$PATH" sh -c "$command"

finish
