#!/usr/bin/env bash
# Tests the idle machine around a program of cmapsim-cc. Its files and sockets answer as those of
# Linux do, and the machine stays as it was.
set -uo pipefail
# shellcheck source=testing/tests/cc_testing.sh
source testing/tests/cc_testing.sh
cd "$work" || exit 1

program=(-Wall -Wextra -Werror "$from/uses_machine.c" -lcmap -lqb)
gcc -DPLAIN -o plain "${program[@]}" && cmapsim-cc -o fuzzer "${program[@]}" || exit 1
: >empty
umask 022
export ASAN_OPTIONS=symbolize=0 # no stack is needed

# Makes the directory in which the program runs.
prepare() {
  rm -rf home && mkdir -p home/tree && echo old >home/old && echo leaf >home/tree/leaf
}
state() { find home given -printf '%p %m %s %T@\n' | sort; }
apart=()
# fuzzes STATUS ARGUMENT...: runs the fuzzer, which must change no file.
fuzzes() {
  prepare
  local -r before=$(state)
  ends "$1" env -C home "${apart[@]}" "../${fuzzer:-fuzzer}" -artifact_prefix=../ "${@:2}"
  [[ $(state) == "$before" ]] || fail "$last" 'it has changed a real file' "$(state)"
}

mkdir -p given/{dev,sys/kernel/config/dlm}
echo 10:130 >given/dev/given-dog
printf given >given/sys/kernel/config/dlm/name

test_case 'files, sockets and logs answer as on Linux'
for scene in names bytes changes locks numbers reopens sockets logs; do
  prepare
  ends 0 env -C home ../plain $scene
  prints 'the end'
  cp out real
  fuzzes 77 ../empty -- $scene abort
  sed -n "/^The end of the program's output:/,\${s/^  //p; /^the end$/q}" err >simulated
  same_files "the idle machine (>) differs from Linux (<) in $scene" real simulated
done

test_case 'random calls on files, locks and mappings answer as on Linux'
# Both have one compiler, because the order in which it evaluates arguments chooses the calls.
clang -DPLAIN -Wall -Wextra -Werror -o random_plain "$from/random_calls.c" &&
  cmapsim-cc -o random "$from/random_calls.c" -lcmap && mkdir sequences || exit 1
sequences=("${TEST_RANDOM_SEED:-1}" "${CMAPSIM_SEQUENCES:-150}")
ends 0 env -C sequences ../random_plain "${sequences[@]}"
ends 0 env -C sequences ../random ../empty -- "${sequences[@]}"
# The comparison does reach the last line.
echo more >>sequences/expected && sed -i '/^the end$/d' sequences/expected
ends 77 env -C sequences ../random ../empty -- "${sequences[@]}"
says 'differs from Linux: more'
chmod -R u+rwx sequences

test_case 'an access beyond the end of a mapped file raises SIGBUS'
fuzzes 1 ../empty -- beyond
says 'cmapsim: crash: SIGBUS'

test_case 'what the idle machine cannot simulate is refused'
while read -r what needs; do
  WHAT=$what fuzzes 2 ../empty -- refused
  says "the program uses a feature that fuzzers built with cmapsim-cc do not simulate: $needs"
done <<'END'
seccomp seccomp
mount a mount that changes
rename a rename of a real directory
limit a file larger than the RLIMIT_FSIZE that the program set
END

test_case 'a fuzz target changes no real file outside of its run either'
cmapsim-cc -o outside "$from/outside_run.c" -lcmap || exit 1
fuzzer=outside fuzzes 0 -runs=50 -seed=1
UNMAPS=1 fuzzer=outside fuzzes 0 -runs=50 -seed=1
PROTECTS=1 fuzzer=outside fuzzes 0 -runs=50 -seed=1
SIGNALS=1 fuzzer=outside fuzzes 2 ../empty
says 'the program uses a feature that fuzzers built with cmapsim-cc do not simulate: kill'
ABORTS=1 fuzzer=outside fuzzes 77 -runs=1 -exact_artifact_path=../saved
says 'after the run'
[[ -e saved ]] || fail "$last" 'expected a real crash file'

test_case 'a missing directory of given files is refused'
CMAPSIM_FUZZ_FILES=missing fuzzes 2 ../empty -- alone
says 'CMAPSIM_FUZZ_FILES: missing is not a readable directory'

test_case 'files in memory have a limit'
fuzzes 77 ../empty -- full abort
says '64 MiB, then No space left on device'
[[ $err != *fails* ]] || fail "$last" 'expected that a shorter file frees its space' "$err"

test_case 'each input begins with fresh files'
fuzzes 0 -runs=300 -seed=1 -- fresh
says 'cmapsim: simulated: 2 files in memory'

test_case 'cmapsim loads a module before main, where nothing watches it, only if that changes nothing'
gcc -shared -fPIC -o module.so "$from/rude_module.c" || exit 1
MODULE=removes fuzzes 0 -runs=5 -seed=1 -- loads
sleep 60 &
victim=$!
MODULE=kills VICTIM=$victim fuzzes 0 -runs=5 -seed=1 -- loads
kill "$victim"
wait "$victim"
(($? == 128 + 15)) || fail "$last" 'it has killed a real process'

test_case 'no destructor runs when the fuzzer exits'
MODULE=registers fuzzes 0 -runs=5 -seed=1 -- loads
LOCAL=1 fuzzes 0 -runs=5 -seed=1 -- nothing

test_case 'a mapping writes to no real file'
echo old >mapped
fuzzes 0 -runs=5 -seed=1 -- maps 9<mapped
fuzzes 2 -runs=5 -seed=1 -- maps 9<>mapped
says 'mmap as a real system call'
[[ $(<mapped) == old ]] || fail "$last" 'it has written through a mapping'

test_case 'the summary says what was simulated'
fuzzes 0 -runs=20 -seed=1 -- assigns
says 'cmapsim: simulated: 1 file in memory'
fuzzes 77 ../empty -- assigns abort
says 'cmapsim: crash: SIGABRT'

fuzzes 0 -runs=20 -seed=1 -- settings
says '2 priority changes'

test_case 'mounts and reboots do not reach the machine'
# If the idle machine failed, the next scenes would only reach these namespaces and this file.
: >trigger
apart=(unshare -Urmnpf --mount-proc sh -ec '
  [ ! -e /proc/sysrq-trigger ] || mount --bind ../trigger /proc/sysrq-trigger
  exec "$@"' -)
if ! env -C home "${apart[@]}" true; then
  echo 'the scenes that mount and reboot are skipped: they need user namespaces' >&2
  finish
fi

CMAPSIM_FUZZ_FILES=../given fuzzes 77 ../empty -- alone abort
says "output:
  /sys/kernel/config/dlm/name: 9 'givenmore'
  the end"
says 'cmapsim: simulated: 3 files in memory, 1 directory in memory, 4 files from CMAPSIM_FUZZ_FILES, 3 idle sockets, 1 idle device, 1 refused connection, 1 mount operation, 2 priority changes'

for scene in reboots resets; do
  fuzzes 0 -runs=100 -seed=1 -- $scene
  [[ $err == *'cmapsim: simulated: '*'a reboot'* ]] || fail "$last" 'expected a simulated reboot' "$err"
done
[[ ! -s trigger ]] || fail "$last" 'it has written to sysrq-trigger'

finish
