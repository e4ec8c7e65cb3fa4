#!/usr/bin/env bash
# Tests the power of nodes, their watchdogs, their shared disks and fence_cmapsim.
set -uo pipefail

# shellcheck source=tools/tests/cluster/cluster_testing.sh
source tools/tests/cluster/cluster_testing.sh

test_case 'each way to lose the power'

pair 0 'boot: 3s
steps:
  - {after: 1s, reset: b}
  - {after: 2s, run: echo runs, on: b, optional: true}
  - {after: 10s, run: echo b >/proc/sysrq-trigger; echo lives, on: b}
  - {after: 20s, run: "perl -e \"syscall 169, 0xfee1dead, 672274793, 0x4321fedc\"", on: b}
  - {after: 30s, start: b}
  - {after: 35s, run: cat /proc/uptime, on: b, prints: "65.0"}'
in_order '1.000000 b is off: reset by the plan' 'b is powered off, so the step is skipped on this node' '4.000000 b boots' \
  'b quorate: a b' 'b is off: reset locally by sh' 'b boots' 'b is off: powered off locally by perl' \
  '30.000000 * start: b'
[[ $out != *'| runs'* && $out != *'| lives'* && ${out#*powered off locally} != *boots* ]] || fail "$last" "$out"

test_case 'the watchdog: one opener, the magic close, and a frozen node'

cat >"$work/watchdog.pl" <<'END'
open my $dog, '>', '/dev/watchdog' or die $!;
my $seconds = pack 'i', 2;
ioctl $dog, 0xc0045706, $seconds or die $!;
open(my $second, '>', '/dev/watchdog0') or print "$!\n";
for (1 .. 3) { syswrite $dog, $ARGV[0]; sleep 1 }
sleep $ARGV[1];
END
pair 0 "boot: never
steps:
  - {run: test -c /dev/watchdog, status: 0}
  - {run: perl $work/watchdog.pl V 0, on: b, prints: busy}
  - {after: 10s, run: perl $work/watchdog.pl . 0, on: b}"
in_order '14.00...' 'b is off: reset by its watchdog'
pair 0 "boot: never
steps: [{run: perl $work/watchdog.pl V 9, on: b}]"
in_order '4.00...' 'b is off: reset by its watchdog'
cluster 0 "nodes: [a, b, c]
$quick
watchdog: 6s
boot: 5s
steps: [{after: 2s, freeze: b, for: 1h}, {after: 30s, cut: c}]"
in_order 'b is off: reset by its watchdog' 'b quorate: a b c' 'c is off: reset by its watchdog' 'c not quorate: c'
# It is armed before the plan's time begins, even if the quorum comes after the node's first try.
cluster 0 "nodes: [a, b, c]
$quick
watchdog: 60s
boot: never
steps: [{after: 100ms, cut: a}]"
prints 'a is off: reset by its watchdog'
says 'what happened: a is reset by its watchdog'

test_case 'a shared disk, and its faults'

read_disk='dd if=/dev/disk/by-id/x iflag=direct bs=512 count=1 status=none | head -c 5'
pair 0 "disks: /dev/disk/by-id/x
steps:
  - {run: 'test -b /dev/disk/by-id/x && echo hello >/dev/disk/by-id/x', status: 0}
  - {run: 'rm -f /dev/disk/by-id/x; blockdev --getsize64 /dev/disk/by-id/x', prints: '67108864'}
  - {after: 1s, fail: /dev/disk/by-id/x, on: a}
  - {run: '$read_disk', on: a, prints: Input/output error}
  - {run: '$read_disk', on: b, prints: hello}
  - {after: 2s, slow: /dev/disk/by-id/x, by: 3s}
  - {run: '$read_disk', on: b, prints: hello}
  - {after: 10s, hang: /dev/disk/by-id/x}
  - {run: '$read_disk', prints: hello}
  - {after: 20s, repair: /dev/disk/by-id/x}"
in_order '5.00...' 'b | hello' '20.000000 * repair' 'a | hello'
[[ ! -e /dev/disk/by-id/x ]] || fail "$last" 'the machine has the disk'

test_case 'fence_cmapsim'

cluster 0 "nodes: [a, b]
hosts: [bmc]
$quick
talk: none
boot: 2s
steps:
  - {run: fence_cmapsim -o metadata | xmllint --xpath 'count(//action)' -, prints: '8'}
  - {run: fence_cmapsim -o off -n b --delay=2, status: 0}
  - {after: 10s, run: fence_cmapsim -o status -n b, status: 2}
  - {run: 'printf \"action=on\\nport=b\\n\" | fence_cmapsim', status: 0}
  - {after: 20s, run: fence_cmapsim -o reboot -n b --fails=reboot, status: 1}
  - {after: 21s, cut: a, and: bmc}
  - {run: fence_cmapsim -o reboot -n b --host=bmc, status: 1}
  - {after: 30s, kill: b}
  - {run: fence_cmapsim -o reboot -n b, status: 0}
  - {run: fence_cmapsim -o reboot -n c, status: 1}
  - {run: fence_nothing, status: 0}"
in_order '2.00...' 'a fences b: off' '3.00...' 'b is off: fenced by a' 'a switches b on' '13.00...' 'b boots' \
  'a fails to fence b: the device reports an error' '26.00...' 'a fails to fence b: the device does not answer'
[[ ${out#*kill: b} != *boots* ]] || fail "$last" 'a killed node boots' "$out"
[[ ! -e /usr/sbin/fence_cmapsim ]] || fail "$last" 'the machine has the agent'

finish
