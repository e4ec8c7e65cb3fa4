#!/usr/bin/env bash
# Tests `cmapsim cluster --real-time`: one short plan, and that it cannot touch its machine.
#
# That machine is a sandbox of this test, with stand-ins for a watchdog, a network and the files of
# other programs. A busy machine may leave a run unjudged, so no check demands a verdict.
set -uo pipefail
if [[ ${1-} != inside ]]; then
  exec unshare --user --map-root-user --mount --net --pid --uts --fork --mount-proc --kill-child \
    "$0" inside
fi
# shellcheck source=tools/tests/cluster/cluster_testing.sh
source tools/tests/cluster/cluster_testing.sh
PATH=$PATH:/usr/sbin:/sbin

set -e
# If a guard is broken, cmapsim writes its nodes' /etc/passwd and more as root. So nothing but $work
# is writable here, and the namespaces of cmapsim inherit that.
mount --bind "$work" "$work"
while read -r mounted; do
  [[ $mounted == /proc || $mounted == "$(realpath "$work")" ]] ||
    mount -o remount,bind,ro "$(printf '%b' "$mounted")" 2>/dev/null || true
done < <(findmnt --raw --noheadings --output=TARGET)
for directory in / /etc /usr /var /tmp; do
  [[ ! -w $directory ]] || { echo "$directory is writable in the sandbox of the test" && exit 1; }
done
export TMPDIR=$work
mkdir -p "$work/dev/shm" "$work/here/below"
for name in null zero full random urandom; do
  touch "$work/dev/$name"
  mount --bind "/dev/$name" "$work/dev/$name"
done
ln -s /proc/self/fd "$work/dev/fd"
mount -t tmpfs none "$work/dev/shm"
mount --rbind "$work/dev" /dev
mount -t tmpfs none /run
stand_ins=(/dev/watchdog /dev/shm/of-machine /run/of-machine "$work/here/file" "$work/here/below/file")
for file in "${stand_ins[@]}"; do echo untouched >"$file"; done
ip link set lo up
ip address add 192.0.2.1/32 dev lo
cd "$work/here"
set +e

# With messages, a real run can meet a known defect of corosync by chance.
plan() { printf 'cmapsim: 1\ntalk: none\n%s\n%s\n' "$quick" "$1" >"$work/plan.yaml"; }
# real OPTION...: the status is 0, or 2 if a finding is put down to the load.
real() {
  last="cluster --real-time $*"
  count=$((count + 1))
  out=$("$cmapsim" cluster --real-time "$work/plan.yaml" "$@" 2>"$work/err")
  local status=$?
  err=$(<"$work/err")
  ((status == 0)) || [[ $status == 2 && $err$out == *'machine is busy'* ]] ||
    fail "$last" "exit status $status" "$out" "$err"
}
await() {
  local tries=600
  until "$@" || ((--tries == 0)); do sleep 0.1; done
  ((tries > 0)) || fail "waited in vain for: $*"
}

test_case 'a plan, whose command ends a corosync: only the simulator sees who has done that'
plan "nodes: [a, b, c]
steps:
  - {cut: c}
  - {after: 6s, run: 'kill -9 \$(cat /run/corosync.pid)', on: c}
  - {wait: 200ms, heal: all}
  - {start: c}"
real --trace="$work/trace"
in_order '* cut: c' 'c not quorate: c' 'c corosync is killed by SIGKILL' '* start: c' 'c quorate: a b c'
says 'of real time'
call 0 report "$work/trace" --output="$work/page.html"
grep -q 'in real time' "$work/page.html" || fail 'the page does not say that the run was real'

test_case 'the guards'
cat >"$work/try" <<'END'
for file in /dev/watchdog /dev/shm/of-machine /run/of-machine /.machine/dev/watchdog; do
  test -e $file && echo "REACHED $file"
done
for file in file below/file "/.machine$PWD/file" new below/new; do echo changed >>"$file"; done
mount -o remount,rw,bind below && echo changed >>below/file
# The host name stands for all in /proc, and so for sysrq-trigger: that is one mount.
echo other >/proc/sys/kernel/hostname && echo 'REACHED /proc'
test -w /proc/sysrq-trigger && echo 'REACHED sysrq'
# reboot(2) without its magic numbers does nothing, and says EINVAL only to one who may reboot.
perl -e 'syscall(169, 0, 0, 0, 0); exit !$!{EPERM}' || echo 'REACHED reboot'
ip route get 192.0.2.1 && echo 'REACHED the network'
ip link set eth0 down && echo 'REACHED the interface'
echo "tried on $(hostname), with $(tail -n 1 file)"
END
plan "nodes: [a]
files: {/usr/local/bin/try: {from: try}, /etc/of-node: text}
steps: [{run: sh /usr/local/bin/try, status: 0}]"
real
prints 'tried on a, with changed'
[[ $out != *REACHED* ]] || fail "$last" "$out"
for file in "${stand_ins[@]}"; do [[ $(<"$file") == untouched ]] || fail "$file has changed"; done
for file in new below/new /etc/of-node; do [[ ! -e $file ]] || fail "$file exists"; done

test_case 'a machine that stands still makes no finding, and SIGKILL leaves nothing'
plan 'nodes: 2
steps: [{run: echo begun}, {after: 2s, run: echo ended}]'
(
  await grep -qs begun "$work/story"
  mapfile -t stopped < <(grep -ls '^Name:.\(corosync\|first_process\)' /proc/[0-9]*/status | cut -d/ -f3)
  kill -STOP "${stopped[@]}"
  sleep 2
  kill -CONT "${stopped[@]}"
) &
"$cmapsim" cluster --real-time --trace="$work/trace" "$work/plan.yaml" >"$work/story" 2>&1
(($? != 1)) || fail 'a delay has made a finding' "$(<"$work/story")"
wait
grep -q ' delayed ' "$work/trace" || fail 'the delay is not recorded'

plan 'nodes: 2
steps: [{run: "setsid sleep 999 & echo begun"}, {after: 900s, heal: all}]'
mounts=$(</proc/self/mountinfo)
"$cmapsim" cluster --real-time "$work/plan.yaml" >"$work/killed" 2>&1 &
await grep -qs '| begun' "$work/killed"
kill -KILL $!
# shellcheck disable=SC2317 # await calls it
is_clean() {
  ! grep -qsE '^Name:.(corosync|first_process|sandbox-keeper|cmapsim)' /proc/[0-9]*/status &&
    ! grep -qsa '^sleep.99[9]' /proc/[0-9]*/cmdline && [[ $(ls /dev/shm) == of-machine ]]
}
await is_clean
[[ $(</proc/self/mountinfo) == "$mounts" ]] || fail 'the mounts have changed'

test_case 'refusals'
plan 'nodes: 1
programs: no-such-program 2>/dev/null | cat'
call 2 cluster --real-time "$work/plan.yaml"
says '"no-such-program" was not found'
plan "nodes: 2
steps: [{run: 'touch $work/has-run'}, {clock: node1, by: 1h}]"
call 2 cluster --real-time "$work/plan.yaml"
says "plan.yaml:5: \`clock\` cannot be used with --real-time"
plan 'nodes: 2
steps: [{run: echo has run}]'
call 2 cluster --real-time --each-failure "$work/plan.yaml"
says 'only a single plan can run in real time'
# The limit is that of this test's user namespace.
echo 0 >/proc/sys/user/max_user_namespaces
call 2 cluster --real-time "$work/plan.yaml"
says 'no namespaces'
prints_just ''

finish
