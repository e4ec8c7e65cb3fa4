#!/usr/bin/env bash
# Tests what a program in a world finds of processes, of descriptors, and of its machine.
# shellcheck disable=SC2016 # what the inner shells expand
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh

test_case 'Linux answers as it does without a world'

for program in sim/world/kernel/tests/{processes,descriptors,threads}_test_program; do
  "$program" "$work" >"$work/linux" || fail "$program" 'fails without a world'
  run 0 -- "$program" "$work"
  same_files 'differs from Linux' "$work/linux" "$work/out"
done

test_case "cmapsim's own processes are in no list, and signals do nothing to them"

run 0 -- sh -c 'sleep 1h & sleep 61; ps -e -o comm=; ps -p $! -o etime=,args=; pidof sleep'
prints_just 'init
sh
sleep
ps
      01:01 sleep 1h
104'
run 0 -- bash -c 'for pid in 1 100 101 103; do kill -KILL $pid; done 2>/dev/null
pkill -KILL "cmapsim|init"; corosync-cmapctl -g totem.version'
prints_just 'totem.version (u32) = 2'

test_case 'the sizes of a process agree with each other, and its peaks stay'

sizes='import mmap, os, resource
def sizes():
    lines = (line.split() for line in open("/proc/self/status"))
    return {words[0][:-1]: int(words[1]) for words in lines if words[-1] == "kB"}
first = sizes()
mmap.mmap(-1, 64 << 20, mmap.MAP_PRIVATE).close()
now = sizes()
print(now["VmRSS"] == now["RssAnon"] + now["RssFile"] + now["RssShmem"], now["RssFile"] > 0,
      resource.getrusage(resource.RUSAGE_SELF).ru_maxrss == now["VmHWM"])
print([round((now[peak] - first[size]) / 1024, -1) for peak, size in
       (("VmHWM", "VmRSS"), ("VmPeak", "VmSize"), ("VmRSS", "VmRSS"))])
if (child := os.fork()) == 0:
    kept = mmap.mmap(-1, 128 << 20, mmap.MAP_PRIVATE)
    os._exit(round((sizes()["RssAnon"] - now["RssAnon"]) / 10240))
_, status, usage = os.wait4(child, 0)
print(status >> 8, round((usage.ru_maxrss - now["VmRSS"]) / 10240),
      resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss == usage.ru_maxrss)
print(now)'
run 0 -- python3 -IS -c "$sizes"
prints $'True True True\n[60.0, 60.0, 0.0]\n13 13 True\n'
first=$out
run 0 -- python3 -IS -c "$sizes"
prints_just "$first"

test_case 'the machine'

machine='head -n 2 /proc/meminfo; getconf _NPROCESSORS_ONLN; grep -c ^processor /proc/cpuinfo
getconf _NPROCESSORS_CONF; cat /proc/sys/kernel/random/{uuid,uuid,boot_id}'
run 0 -- bash -c "$machine"
prints $'MemTotal:        4194304 kB\nMemFree:         2097152 kB\n1\n1\n1\n'
[[ $(sort -u <<<"$out" | grep -cE '^[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$') == 3 ]] ||
  fail "$last" 'expected three different UUIDs' "$out"
first=$out
run 0 -- bash -c "$machine"
prints_just "$first"

test_case 'requests are work, but a loop of them still reaches a deadline'

requests='import ctypes, sys, time
cmap, handle, value = ctypes.CDLL("libcmap.so.4"), ctypes.c_uint64(), ctypes.c_uint32()
cmap.cmap_initialize(ctypes.byref(handle))
begin, count = time.monotonic(), 0
while count < int(sys.argv[1]) and time.monotonic() < begin + 3600:
    count += cmap.cmap_get_uint32(handle, b"totem.version", ctypes.byref(value))
print(round((time.monotonic() - begin) / 60), "minutes")'
run 0 -- python3 -c "$requests" 25000
prints_just '0 minutes'
run 0 --call-limit=400000 -- python3 -c "$requests" 1000000000
prints_just '60 minutes'
# Requests that fail are a busy wait from the start.
printf 'cmapsim: 1\nfaults: [{fault: service.reply.error, error: CS_ERR_TRY_AGAIN, from: 1}]\n' >"$work/busy.yaml"
run 0 --plan="$work/busy.yaml" -- python3 -c "$requests" 300000
prints_just '60 minutes'
# So is asking for one absent key again and again.
run 0 -- python3 -c "${requests/totem.version/absent}" 400000
prints_just '60 minutes'
# Many calls between two readings of the clock are work, as when libqb looks for a free timer.
run 0 -- python3 -c 'import os, time
begin = time.monotonic()
for _ in range(1500):
    for _ in range(100): os.getpid()
    now = time.monotonic()
print(round(now - begin))'
prints_just 0

# A process that computes keeps its turn, also where /proc does not show it.
other_proc=(unshare --map-root-user --pid --fork sh -c 'echo 31000 >/proc/sys/kernel/ns_last_pid &&
  echo 0 >/proc/sys/user/max_user_namespaces &&
  exec setpriv --bounding-set=-all --inh-caps=-all "$@"' sh)
if "${other_proc[@]}" true 2>/dev/null; then
  ends 0 "${other_proc[@]}" "$cmapsim" run -- awk 'BEGIN { for (i = 0; i < 1e7; i++); print "computed" }'
  prints_just computed
else
  echo 'SKIPPED a /proc of another namespace: there are no user namespaces'
fi

finish
