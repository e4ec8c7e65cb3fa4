#!/usr/bin/env bash
# Tests whole programs under `cmapsim run`, such as the installed corosync-cmapctl.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh

test_case 'get, set, list, delete'
run 0 -- corosync-cmapctl
prints 'internal_configuration.service.0.name (str) = corosync_cmap'
says 'cmapsim: exit 0 after 0 of virtual time'
printf 'cmapsim: 1\nkeys: [{key: test.a, value: "string:here"}, {key: test.b, value: "uint16:7"}]\n' \
  >"$work/keys.yaml"
sed -i 's/string:here/string:\\"here\\"/' "$work/keys.yaml"
run 0 --plan="$work/keys.yaml" -- corosync-cmapctl -g test.a
prints_just 'test.a (str) = here'
run 0 --plan="$work/keys.yaml" -- corosync-cmapctl test.
prints_just $'test.a (str) = here\ntest.b (u16) = 7'
run 0 --plan="$work/keys.yaml" -- corosync-cmapctl -s test.a str there
run 0 --plan="$work/keys.yaml" -- corosync-cmapctl -d test.a
run 1 --plan="$work/keys.yaml" -- corosync-cmapctl -g test.c
says 'CS_ERR_NOT_EXIST'
says 'exit 1'

test_case 'tracking over days of virtual time, over both transports; two runs give the same trace'
changes=$'Type "q" to finish\ncreate> test.a (u8) = 1\nmodify> test.a (u8) = 2\ndelete> test.a (u8) = 2'
for plan in tracking-over-days tracking-over-days-by-socket; do
  twice 0 --plan=$plans/$plan.yaml -- corosync-cmapctl -t test.a
  prints_just "$changes"
  says 'exit 0 after 4d of virtual time'
  # Readings of the clock let some nanoseconds pass.
  [[ $(tail -n 1 "$work/first") =~ ^3456000000000[0-9]{2}' = exit 0'$ ]] || fail "$last" "$(tail -n 1 "$work/first")"
done

test_case 'calls that only a daemon makes'
run 0 --plan=$plans/reload.yaml -- corosync-cmapctl -T nodelist. -T runtime.members.
prints 'create> runtime.members.2.ip (str) = r(0) ip(127.0.0.2) '
prints $'modify> runtime.members.2.status (str) = left'
run 0 --plan=$plans/reload.yaml -- corosync-cmapctl -T config.reload
prints_just $'Type "q" to finish\ncreate> config.reload_in_progress (u8) = 1\ncreate> config.reload_status (i32) = 1\nmodify> config.reload_in_progress (u8) = 0'

test_case 'under faults'
run 0 --plan=$plans/service-dies.yaml -- corosync-cmapctl -t test.a
prints 'create> test.a (u8) = 1'
says 'CS_ERR_LIBRARY'
says 'exit 0 after 2d of virtual time'
run 1 --plan=$plans/no-memory.yaml -- corosync-cmapctl -g test.a
says 'Failed to initialize the cmap API'
run 1 --plan=$plans/service-stopped.yaml -- corosync-cmapctl -g test.a
says 'cmapsim: stall'
says "until the plan's horizon"
run 1 --plan="$work/keys.yaml" -- corosync-cmapctl -t test.a
says 'cmapsim: deadlock poll'
says '{op: input}'
run 0 --plan=$plans/poll-interrupted.yaml --trace="$work/trace" -- corosync-cmapctl -t test.a
says 'poll: Interrupted system call'
grep -q ' \* 0 host.poll.errno nth=5$' "$work/trace" || fail "$last" "the fault was not injected"

test_case 'threads, in many orders; each order gives the same trace twice'
threads=fixtures/programs/threads
run 0 -- $threads
prints_just 'all as it should be'
says 'exit 0 after 1h of virtual time'
for seed in 1 2 3 4 5 6 7 8 9 10; do
  twice 0 --plan=$plans/threads-in-turns.yaml --seed=$seed -- $threads
  prints_just 'all as it should be'
  grep -q '| switch ' "$work/first" || fail "$last" "nobody's turn came"
done

test_case 'the timeout of epoll is virtual'
run 0 -- python3 -c 'import select, time
begin = time.monotonic()
print(select.epoll().poll(3600), round(time.monotonic() - begin))'
prints_just '[] 3600'

test_case 'waiting in every way: the same output as without cmapsim, and twice the same trace'
waiting=fixtures/programs/waiting
"$waiting" >"$work/native" || fail "$waiting" "exit status $?"
twice 0 -- $waiting
same_files 'differs from a run without cmapsim' "$work/native" "$work/out"
# Faults hit calls with which programs wait.
printf 'cmapsim: 1\nfaults:\n  - {fault: host.epoll_wait.errno, errno: EINTR, nth: 3}\n  - {fault: host.eventfd.errno, errno: EMFILE, nth: 2}\n  - {fault: host.timerfd_settime.errno, errno: ECANCELED, nth: 1}\n' \
  >"$work/waiting.yaml"
run 0 --plan="$work/waiting.yaml" --trace="$work/trace" -- $waiting
prints 'timerfd_settime(timer, 0, &ticking, nullptr): ECANCELED'
for injected in host.epoll_wait.errno host.eventfd.errno host.timerfd_settime.errno; do
  grep -q " \* . $injected " "$work/trace" || fail "$last" "$injected was not injected"
done
# Each call of the program fails once. The fault must be injected, the run must have an ending, and
# two runs must be the same.
calls=$(sed -n 's/.* | counts //p' "$work/first" | tr ' ' '\n' | sed 's/=.*//')
(($(wc -w <<<"$calls") >= 39)) || fail "$waiting" "makes too few calls:" "$calls"
for call in $calls; do
  # If the first epoll_ctl failed, the program would wait at that epoll for ever.
  [[ $call == epoll_ctl ]] && nth=2 || nth=1
  printf 'cmapsim: 1\nfaults: [{fault: host.%s.errno, errno: EINVAL, nth: %s}]\n' "$call" "$nth" >"$work/call.yaml"
  for trace in first second; do
    "$cmapsim" run --plan="$work/call.yaml" --trace="$work/$trace" -- $waiting >"$work/out" 2>"$work/err" </dev/null
    status=$?
    ((status <= 1)) || fail "$waiting with host.$call.errno" "exit status $status" "$(<"$work/err")"
  done
  grep -q " \* 0 host.$call.errno nth=$nth" "$work/first" || fail "$waiting" "host.$call.errno was not injected"
  same_files "two runs with host.$call.errno differ" "$work/first" "$work/second"
done
printf 'cmapsim: 1\nfaults: [{fault: host.epoll_wait.ready, revents: [IN, HUP], nth: 1}]\n' >"$work/ready.yaml"
run 0 --plan="$work/ready.yaml" -- $waiting
prints 'pipe: -1'

test_case 'pipes to other programs, which are real'
# shellcheck disable=SC2016 # the program's own shell expands it
run 0 -- bash -c 'x=$(echo hi); echo "$x" | tr a-z A-Z'
prints_just HI

spawning='import errno, os
for spawn, program in ((os.posix_spawn, "/bin/true"), (os.posix_spawn, "/bin/nothing-here"),
                       (os.posix_spawnp, "false"), (os.posix_spawnp, "nothing-here")):
    try: end = "exit %d" % (os.waitpid(spawn(program, [program], os.environ), 0)[1] >> 8)
    except OSError as error: end = errno.errorcode[error.errno]
    print(spawn.__name__ + ":", end)'
run 0 -- /usr/bin/python3 -c "$spawning"
prints_just $'posix_spawn: exit 0\nposix_spawn: ENOENT\nposix_spawnp: exit 1\nposix_spawnp: ENOENT'
printf 'cmapsim: 1\nfaults: [{fault: host.posix_spawn.errno, errno: EAGAIN, nth: 3}]\n' >"$work/spawn.yaml"
run 0 --plan="$work/spawn.yaml" -- /usr/bin/python3 -c "$spawning"
prints_just $'posix_spawn: exit 0\nposix_spawn: ENOENT\nposix_spawnp: EAGAIN\nposix_spawnp: ENOENT'

# Arguments and environment may be long.
# shellcheck disable=SC2016 # the program's own shell expands it
run 0 -- bash -c 'echo ${#1}' bash "$(printf '%100000d' 7)"
prints_just 100000
# Directories and programs that the caller has in /dev/shm stay.
shm=$(mktemp -d /dev/shm/cmapsim-run-test-XXXXXX)
cp /usr/bin/true "$shm/program"
(cd "$shm" && echo 'cmapsim: 1' >plan.yaml && "$cmapsim" run --plan="$shm/plan.yaml" --trace="$shm/trace" -- ./program) \
  2>"$work/err" || fail "a program in /dev/shm" "$(<"$work/err")"
[[ -s $shm/trace ]] || fail "a program in /dev/shm" "there is no trace"
run 0 -- "$shm/program"
rm -r "$shm"

# When the program ends, its children are killed.
# shellcheck disable=SC2016 # the program's own shell expands it
run 0 -- bash -c '(setsid sleep 1234 & echo $!) & wait'
[[ -n $out && ! -e /proc/$out ]] || fail "$last" "process $out is still there"

test_case '--real-time: virtual time is not faster than real time'
begin=$(date +%s%N)
run 0 --real-time -- sleep 0.03
(($(date +%s%N) - begin >= 30000000)) || fail "$last" "it took less than it slept"

test_case 'this program ends inside the C library, by error(3)'
run 1 -- date --date=nonsense
says 'cmapsim: exit 1'

test_case 'wrong use'
run 2 -- no-such-program
says 'cannot find the program no-such-program in PATH'
run 2 -- ./no-such-program
says 'is not an executable file'
run 2
says 'program is required'
run 2 --plan=no-such-plan.yaml -- true
says 'no-such-plan.yaml'
printf 'cmapsim: 1\nsteps: [{op: initialize}]\n' >"$work/client.yaml"
run 2 --plan="$work/client.yaml" -- true
says 'step 0 (initialize) is a client step'
printf 'cmapsim: 1\nfaults: [{fault: host.fly.errno, errno: EINTR}]\n' >"$work/bad.yaml"
run 2 --plan="$work/bad.yaml" -- true
says 'bad.yaml:2:18: unknown fault "host.fly.errno"'

finish
