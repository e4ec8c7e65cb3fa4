#!/usr/bin/env bash
# Tests --gdb and --core of run, replay and cluster, with gdb in batch mode.
# shellcheck disable=SC2016 # gdb numbers its values
set -uo pipefail
# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh

client=fixtures/programs/debugged
at() { echo "debugged.c:$(grep -n "$1" $client.c | cut -d : -f 1)"; }
# commands COMMAND...: what gdb does next.
commands() {
  CMAPSIM_GDB="gdb -nx -batch$(printf " -ex '%s'" "$@")"
  export CMAPSIM_GDB
}

# --- without gdb

CMAPSIM_GDB=no-gdb run 2 --gdb -- $client totem.cluster_name
[[ $err == 'cmapsim: --gdb: no-gdb is not found; install the package gdb' ]] || fail "$last" "$err"
run 2 --gdb=soon -- true
says '"soon" is invalid; expected one of crash, fault, end'
commands bt
run 2 --gdb=crash -- $client totem.cluster_name
says 'the program does not crash'
run 2 --gdb=5s,process=other -- $client totem.cluster_name
says 'no such process runs then; there are debugged ('

# A filter that refuses ptrace(2), as that of some containers.
refusing='import ctypes, os, struct, sys
code = ctypes.create_string_buffer(b"".join(struct.pack("HBBI", *one) for one in
    [(0x20, 0, 0, 0), (0x15, 0, 1, 101), (6, 0, 0, 0x50001), (6, 0, 0, 0x7fff0000)]))
prctl = ctypes.CDLL(None).prctl
prctl(38, 1, 0, 0, 0)
prctl(22, 2, struct.pack("HP", 4, ctypes.addressof(code)), 0, 0)
os.execv(sys.argv[1], sys.argv[1:])'
ends 2 python3 -c "$refusing" "$cmapsim" run --gdb -- $client missing
[[ $err == 'cmapsim: --gdb: this machine refuses ptrace ('* && $err != *$'\n'* ]] || fail "$last" "$err"
ends 1 python3 -c "$refusing" "$cmapsim" run -- sh -c "$client missing"
says "in Width at $(at 'crashes here')"

# --- a core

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
run 0 --core="$work/none" -- true
says 'no process has crashed'

# --- a client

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
says 'rewind: "soon" does not fit'
says 'the run ends before that time'
prints '$1 = 0'

# No limit of real time runs meanwhile.
commands 'shell sleep 2'
run 0 --gdb=5s --real-limit=1s -- $client totem.cluster_name

printf 'cmapsim: 1\nfaults: [{fault: service.reply.error, error: CS_ERR_NO_MEMORY, nth: 1}]\n' >"$work/plan.yaml"
commands next 'print text'
call 0 replay --gdb=fault "$work/plan.yaml" -- $client totem.cluster_name
prints "$(at 'reads here')"
prints 'abort();'
prints '$1 = 0x0'
run 0 --trace="$work/alone" -- $client totem.cluster_name
line=$(grep -n ' > .* finalize' "$work/alone" | cut -d : -f 1)
commands 'echo one\n' rewind
run 0 --gdb=line="$line" -- $client totem.cluster_name
prints 'cmap_finalize(handle);'
says "at line $((line - 1)) of the trace"

# --- a library

plan=fixtures/plans/scenarios/event-after-a-day.yaml
call 0 replay $plan
digest=${out##*$'\n'}
commands bt 'rewind line=2' bt
call 0 replay --gdb=1h $plan
prints ' in cmap_dispatch ('
prints ' in cmap_initialize ('
prints "$digest"

# --- corosync on the second of three nodes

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
commands bt 'rewind -1s' 'rewind fault,node=gamma' bt 'rewind crash'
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

finish
