#!/usr/bin/env bash
# Tests --gdb and --core of run, replay and cluster, with gdb in batch mode.
# shellcheck disable=SC2016 # gdb numbers its values
set -uo pipefail
# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh

client=fixtures/programs/debugged
at() { echo "debugged.c:$(grep -n "$1" $client.c | cut -d : -f 1)"; }
# commands COMMAND...: what gdb does next. The symbols of the system would double its time.
commands() {
  CMAPSIM_GDB="gdb -nx -batch$(printf " -iex '%s'" 'set debug-file-directory /nonexistent'; printf " -ex '%s'" "$@")"
  export CMAPSIM_GDB
}

test_case 'without gdb'

CMAPSIM_GDB=no-gdb run 2 --gdb -- $client totem.cluster_name
[[ $err == 'cmapsim: --gdb: no-gdb was not found; install the package gdb' ]] || fail "$last" "$err"
run 2 --gdb=soon -- true
says '"soon" is invalid; expected crash, fault, end'
commands bt
run 2 --gdb=crash -- $client totem.cluster_name
says 'the program did not crash'
run 2 --gdb=-5s -- true
says 'that time is before the start of the run'
run 0 --gdb=1.5ms -- $client totem.cluster_name
says '0.001500 s: debugged'
run 2 --gdb=5s,process=other -- $client totem.cluster_name
says 'no such process is running at that point; running processes: debugged ('

# A filter that refuses ptrace(2), as that of some containers.
refusing='import ctypes, os, struct, sys
code = ctypes.create_string_buffer(b"".join(struct.pack("HBBI", *one) for one in
    [(0x20, 0, 0, 0), (0x15, 0, 1, 101), (6, 0, 0, 0x50001), (6, 0, 0, 0x7fff0000)]))
prctl = ctypes.CDLL(None).prctl
prctl(38, 1, 0, 0, 0)
prctl(22, 2, struct.pack("HP", 4, ctypes.addressof(code)), 0, 0)
os.execv(sys.argv[1], sys.argv[1:])'
ends 2 python3 -c "$refusing" "$cmapsim" run --gdb -- $client missing
[[ $err == 'cmapsim: --gdb: ptrace is not permitted on this machine ('* && $err != *$'\n'* ]] || fail "$last" "$err"
ends 1 python3 -c "$refusing" "$cmapsim" run -- sh -c "$client missing"
says "in Width at $(at 'crashes here')"

test_case 'a core'

run 1 --core="$work/core" -- $client missing
says "debug: gdb "
(($(stat -c %s "$work/core") < 3000000)) || fail "$last" 'the core is large'
ends 0 gdb -nx -batch -ex 'thread apply all bt' $client "$work/core"
prints 'signal SIGSEGV'
prints "Width (text=0x0) at fixtures/programs/$(at 'crashes here')"
prints 'in Idle'
# It is that of the deadly signal, not of one that is handled; and a process needs no main thread.
for script in 'missing probe' "totem.cluster_name probe; exec $client missing" 'missing leave'; do
  run 1 --core="$work/core" -- sh -c "$client $script"
  ends 0 gdb -nx -batch -ex bt $client "$work/core"
  prints 'Width (text=0x0)'
done
run 1 --core="$work/none" -- $client totem.cluster_name probe-exit
says 'no process crashed'
[[ ! -e $work/none ]] || fail "$last" 'a signal that is handled has left a core'

test_case 'a client'

commands 'print text' 'thread apply all bt'
run 1 --gdb -- $client missing
prints 'received signal SIGSEGV'
prints '$1 = 0x0'
prints 'in Idle'
commands 'print how'
for how in abort deadlock hang; do
  run 1 --gdb --cpu-limit=1s -- $client totem.cluster_name $how
  prints "\"$how\""
done

# Signals that the program survives are no crash.
commands bt
for script in 'missing probe' 'missing probes' "totem.cluster_name probe; $client missing" 'missing leave'; do
  run 1 --gdb=crash -- sh -c "$client $script"
  prints 'Width (text=0x0)'
done
run 1 --gdb -- $client totem.cluster_name probe-abort
says 'is stopped at SIGABRT'
run 1 --gdb -- $client totem.cluster_name probe-deadlock
prints 'pthread_join(thread, NULL);'
run 1 --gdb -- $client missing slow
says 'is stopped at SIGSEGV'
run 1 --gdb -- $client totem.cluster_name relock
prints 'in LockTwice'
printf '#include <stdlib.h>\nint main(void) {\n  int* p = malloc(4);\n  free(p);\n  return *p;\n}\n' >"$work/freed.c"
if cc -w -g -fsanitize=address -o "$work/freed" "$work/freed.c"; then
  run 1 --gdb -- "$work/freed"
  prints 'return *p;'
fi
# clang puts functions into their namespaces, also in the debugging information.
printf '#include <vector>\nnamespace app {\n[[gnu::noinline]] int Pick(std::vector<int> v) { return v.at(3); }\n}\nint main() { return app::Pick({}); }\n' >"$work/pick.cc"
if command -v clang++ && clang++ -g -O2 -o "$work/pick" "$work/pick.cc"; then
  run 1 -- "$work/pick"
  says 'in app::Pick at pick.cc:3'
fi
commands 'break Width' 'rewind 1s' continue
run 0 --gdb=end -- $client totem.cluster_name
says 'main has returned'
prints ', Width (text='

# Forth and back. Looking changes nothing, also in a child whose end its parent waits for.
script="$client totem.cluster_name; $client totem.transport"
run 0 --trace="$work/alone" -- sh -c "$script"
commands 'print round' 'rewind -10s' 'print round' next next 'print round' 'rewind 45s' \
  'print argv[1]' 'break Width' 'rewind 1s' continue continue
run 0 --gdb=25s --trace="$work/seen" -- sh -c "$script"
for line in '$1 = 2' '$2 = 1' '$3 = 2' '"totem.transport"' ', Width (text=' 'exited normally'; do
  prints "$line"
done
says '15.000000 s: debugged'
same_files 'gdb changes the trace' "$work/alone" "$work/seen"

commands 'rewind soon' 'rewind 1h' 'rewind 5s' 'print round'
run 0 --gdb=25s -- $client totem.cluster_name
says 'rewind: "soon" is invalid'
says 'the run ended before that time'
prints '$1 = 0'

# No limit of real time runs meanwhile.
commands 'shell sleep 2'
run 0 --gdb=5s --real-limit=1s -- $client totem.cluster_name

write_plan 'faults: [{fault: service.reply.error, error: CS_ERR_NO_MEMORY, nth: 1}]'
commands next 'print text'
call 1 replay --gdb=fault "$work/plan.yaml" -- $client totem.cluster_name
prints "$(at 'reads here')"
prints 'abort();'
prints '$1 = 0x0'
write_plan 'steps: [{op: set, by: peer, after: 1s, key: a.b, value: uint8:1}, {op: service, action: kill, after: 15s}]'
commands 'print round'
run 1 --gdb=fault --plan="$work/plan.yaml" -- $client totem.cluster_name
prints '$1 = 1'
run 0 --trace="$work/alone" -- $client totem.cluster_name
line=$(grep -n ' > .* finalize' "$work/alone" | cut -d : -f 1)
commands 'echo one\n' rewind
run 0 --gdb=line="$line" -- $client totem.cluster_name
prints 'cmap_finalize(handle);'
says "at line $((line - 1)) of the trace"

test_case 'a library'

plan=fixtures/plans/scenarios/event-after-a-day.yaml
call 0 replay $plan
digest=${out##*$'\n'}
commands bt 'rewind line=2' bt
call 0 replay --gdb=1h $plan
prints ' in cmap_dispatch ('
prints ' in cmap_initialize ('
prints "$digest"

# opens STATUS: runs the first command for gdb that the last one has printed.
opens() {
  ends "$1" env PATH="$PWD/tools:$PATH" sh -c "$(sed -n 's/^[a-z: ]*debug: //p' <<<"$out"$'\n'"$err" | head -n 1)"
}

# The defect shows in a later cmap_get, but gdb opens in cmap_dec.
call 1 check --library=fixtures/wrong/dec_does_nothing.so --service=sim --transport=shm --cases=100 \
  --clause=cmap_dec.decreases --findings="$work/findings"
commands 'info symbol $pc'
opens 1
[[ $out =~ cmap_dec[^$'\n']*dec_does_nothing.so ]] || fail "$last" "$out"
printf 'cmapsim: 1\nfaults: [{fault: host.connect.errno, errno: EACCES}]\nsteps: [{op: initialize}]\n' >"$work/plan.yaml"
call 0 replay --gdb=fault "$work/plan.yaml"
prints 'cmap_initialize + '
call 2 replay --gdb=clause=cmap_dec.decreses "$work/plan.yaml"
says 'unknown clause'

test_case 'a library and a real corosync'

live=(replay --service=corosync "$work/plan.yaml")
write_plan 'steps: [{op: initialize}, {op: set, key: a.b, value: uint8:1}, {op: dec, key: a.b}]'
if "$cmapsim" "${live[@]}" >"$work/alone"; then
  commands 'break qb_ipcs_response_send' continue 'shell sleep 3' delete 'rewind line=3 process=client' 'info symbol $pc'
  call 0 "${live[@]}" --gdb
  says 'corosync (process '
  says ' > 2 dec '
  prints '"corosync" hit Breakpoint 1...'
  prints 'cmap_set in section'
  prints "$(tail -n 1 "$work/alone")"
  printf '#!/bin/sh\nDEFECT=crash LD_PRELOAD="$LD_PRELOAD":%q exec corosync "$@"\n' \
    "$PWD/fixtures/clusters/daemon/defects.so" >"$work/daemon"
  chmod +x "$work/daemon"
  write_plan 'steps: [{op: initialize}, {op: sleep, duration: 3s}, {op: dec, key: a.b}]'
  commands bt
  call 1 "${live[@]}" --gdb --corosync="$work/daemon"
  prints '#0  CountAlarm'
else
  echo 'SKIPPED: a live check cannot run here'
fi

test_case 'corosync on the second of three nodes'

printf '#!/bin/sh\nDEFECT=$(cat /etc/defect 2>/dev/null) LD_PRELOAD=%q exec corosync "$@"\n' \
  "$PWD/fixtures/clusters/daemon/defects.so" >"$work/daemon"
chmod +x "$work/daemon"
cat >"$work/plan.yaml" <<'END'
cmapsim: 1
nodes: [alpha, {name: beta, files: {/etc/defect: crash}}, gamma]
corosync: {totem.transport: udpu, totem.token: 1000}
steps: [{after: 500ms, cut: gamma}]
until: 3s
END
cluster=(cluster --corosync="$work/daemon" "$work/plan.yaml")
call 1 "${cluster[@]}" --trace="$work/alone" --core="$work/core"
prints 'beta ! daemon.crash/SIGSEGV/CountAlarm'
prints 'beta > in CountAlarm at defects.c:'
ends 0 gdb -nx -batch -ex bt "$(PATH=$PATH:/usr/sbin command -v corosync)" "$work/core"
prints 'qb_loop_run'
call 1 "${cluster[@]}" --clause=daemon.crash/SIGSEGV
says 'cluster --gdb=crash,node=beta '
commands bt 'rewind -1s' 'rewind fault process=corosync node=gamma' bt 'rewind crash'
call 1 "${cluster[@]}" --gdb=crash,node=beta --trace="$work/seen"
prints '#0  CountAlarm'
prints 'qb_loop_run'
says 'on beta) is stopped at SIGSEGV'
says 'on beta) is stopped at the requested time'
says '0.500000 s: corosync (process 103 on gamma)'
same_files 'gdb changes the trace' "$work/alone" "$work/seen"
grep -q ' phase : gather$' "$work/alone" || fail "$last" 'the phases have no names'
call 2 "${cluster[@]}" --gdb=1s,node=bta
says 'unknown node "bta"'

# What a search keeps of it.
search 1 'debug: ' sweep --cluster "${cluster[@]:1}" --shard=1/1000 --shrink-runs=0 --clause='daemon.*'
found=$(echo "$work"/findings/cluster-*)/daemon.crash-SIGSEGV-CountAlarm
for node in alpha beta gamma; do
  grep -q "^[-0-9.]* $node > .*TOTEM" "$found.log" || fail "$last" "no log of $node"
done
grep -q '<svg' "$found.html" || fail "$last" 'no page'

test_case 'other findings of a cluster'

commands 'print how'
for how in 'exit|in main at '"$(at 'exit(3)')" 'return|returned by main at '"$(at '^int main')"; do
  cat >"$work/plan.yaml" <<END
cmapsim: 1
nodes: [alpha]
programs: ['false; env A=1 $PWD/$client totem.cluster_name ${how%|*}; exit']
until: 40s
END
  call 1 cluster "$work/plan.yaml" --trace="$work/alone"
  grep -q "status 3, ${how#*|}$" "$work/alone" || fail "$last" "$out"
  opens 1
  says 'debugged (process '
done
printf 'cmapsim: 1\nnodes: [beta, {name: alpha, files: {/etc/defect: hang}}]\ncorosync: {totem.transport: udpu}\nuntil: 5s\n' >"$work/plan.yaml"
call 1 "${cluster[@]}" --clause=members.return
prints '> corosync on alpha, process '
prints '> in epoll_wait at defects.c:'
opens 1
prints 'defects.c:'
if is_long_part; then
  sed -i s/hang/loop/ "$work/plan.yaml"
  call 1 "${cluster[@]}"
  prints '> corosync on alpha, process '
  prints '> in epoll_wait at defects.c:'
  says ' --gdb=end,process='
fi

finish
