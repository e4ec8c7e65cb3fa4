#!/usr/bin/env bash
# Tests that each node of a cluster has processes and an uptime of its own.
# shellcheck disable=SC2016 # what the inner shells expand
set -uo pipefail

# shellcheck source=tools/tests/cluster/cluster_testing.sh
source tools/tests/cluster/cluster_testing.sh

test_case 'process 1 adopts the orphans of commands and of programs, and takes no harm from their signals'
cat >"$work/orphan" <<'END'
import os, signal, time
if os.fork() == 0:
    time.sleep(1)
    print("parent", os.getppid(), flush=True)
    try: os.kill(os.getppid(), signal.SIGKILL)
    except PermissionError: pass
END
pair 0 "hosts: [{name: c, programs: python3 $work/orphan}]
steps: [{run: python3 $work/orphan, on: a}, {wait: 2s, run: echo on}]"
in_order 'a | parent 1' 'a | on'
prints 'c | parent 1'

test_case "signals reach neither another node, nor another command's group, nor cmapsim's own processes"
pair 0 'programs: sleep 1d
shared: /srv/test
steps:
  - {run: "pgrep -x corosync >/srv/test/pid", on: b}
  - {wait: 1s, run: "kill -9 $(cat /srv/test/pid) || test -e /proc/$(cat /srv/test/pid) || echo not here", on: a}
  - {wait: 1s, run: "kill -9 100 $PPID; trap : TERM; kill 0; echo $(ps -e -o comm=)", on: a}
  - {wait: 1s, run: "readlink /proc/$(pidof sleep)/exe; kill -9 -1; echo alone", on: a}
  - {wait: 1s, run: "echo $(pgrep -c -x corosync) $(pgrep -c -x sleep)", on: [a, b]}'
in_order 'a | not here' 'a | init corosync' '/sleep' 'a | alone' 'a | 0 0'
prints 'b | 1 1'
[[ $out != *'| '*cmapsim* ]] || fail "$last" 'lists processes of cmapsim' "$out"

test_case 'a node boots again after a power failure, but not after a restart of its corosync'
look='run: "echo up $(cut -d. -f1 /proc/uptime) $(cat /proc/sys/kernel/random/boot_id)", on: [a, b]'
pair 0 "steps:
  - {$look}
  - {wait: 1s, kill: a}
  - {stop: b}
  - {wait: 100s, start: all}
  - {wait: 5500ms, $look}"
in_order 'a | up 1000' 'a | up 65 '
prints 'b | up 110...'
[[ $(grep -o '| up .*' <<<"$out" | cut -d ' ' -f 4 | sort -u | wc -l) == 3 ]] ||
  fail "$last" 'expected three boot ids' "$out"
# So does a host on which nothing starts.
pair 0 'hosts: [c]
steps: [{kill: c}, {wait: 1s, start: c}, {wait: 10s, run: cat /proc/uptime, on: c}]'
prints 'c | 70.00'

test_case 'the sizes of a process follow its mappings, agree in all three files, and repeat'
cat >"$work/sizes.py" <<'END'
import mmap

def sizes():
    status = dict(line.split(':') for line in open('/proc/self/status'))
    return [int(status['VmSize'].split()[0]), int(status['VmRSS'].split()[0]),
            4 * int(open('/proc/self/statm').read().split()[0]),
            int(open('/proc/self/stat').read().split()[22]) // 1024]

before = sizes()
memory = mmap.mmap(-1, 64 << 20)
print(before, 'grows by', *{round((now - old) / 1024) for old, now in zip(before, sizes())}, 'MiB')
END
pair 0 "steps: [{run: /usr/bin/python3 $work/sizes.py, prints: grows by 64 MiB}]"
once=$out
call 0 cluster "$work/plan.yaml"
[[ $out == "$once" ]] || fail "$last" 'expected the same sizes again' "$once" "$out"

test_case "a daemon's memory is limited, but a sanitizer's shadow memory is not"
gcc -fsanitize=address -o "$work/sanitized" -x c - <<<'int main(void) { return 0; }' || fail gcc
cat >"$work/greedy" <<END
#!/bin/bash
allocate() { dd if=/dev/null of=/dev/null bs="\$1"; }
allocate 1G && ! allocate 3G && $work/sanitized && exec -a corosync $(command -v corosync) "\$@"
END
chmod +x "$work/greedy"
pair 0 'steps: [{run: dd if=/dev/null of=/dev/null bs=3G, status: 0}]' --corosync="$work/greedy"

test_case "large thread stacks do not use up a daemon's memory"
stack=$(ulimit -Ss)
ulimit -Ss 2097152
pair 0 'steps: [{after: 1s, kill: b}]'
ulimit -Ss "$stack"

test_case "a lower limit of the user's still applies to the daemon"
data=$(ulimit -Sd)
ulimit -Sd 1500000
pair 0 'steps: [{run: "prlimit --data --pid $(cat /run/corosync.pid)", on: a, prints: "1536000000"}]'
ulimit -Sd "$data"

finish
