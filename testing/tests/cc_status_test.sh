#!/usr/bin/env bash
# Tests that the status of a fuzzer of cmapsim-cc is true: a right program is not blamed, and
# nothing passes without evidence.
set -uo pipefail
# shellcheck source=testing/tests/cc_testing.sh
source testing/tests/cc_testing.sh
cd "$work" || exit 1
# The symbolizer would take most of the time.
export ASAN_OPTIONS=symbolize=0

test_case 'a deliberate end is a finding unless an allocation has failed'
read -ra glib < <(pkg-config --cflags --libs glib-2.0)
cmapsim-c++ -std=c++20 -o gives_up "$from/gives_up.cc" -lcmap "${glib[@]}" || exit 1
fuzz 77 gives_up 5000 -- unchecked
says 'std::logic_error'
mv crash lacks-memory
for way in bad-alloc g-error trap raise quit cleans-up; do
  ends 0 ./gives_up lacks-memory lacks-memory -- $way
  fuzz 77 gives_up 0 -- always-$way
done

test_case 'a wait is a deadlock unless a handler can end it'
for way in waits-{for-handler,for-signalled,after-term}; do
  fuzz 0 gives_up 100 -- "$way"
done
for way in waits-{for-crash,for-mutex,for-condition,blocked}; do
  fuzz 77 gives_up 0 -- "$way"
  says 'cmapsim: deadlock:'
done

test_case 'a handler that ends the process hides no deadlock'
for way in killed-{jumps,or-woken,in-input}; do
  fuzz 0 gives_up 20 -- "$way"
done
ends 0 ./gives_up lacks-memory -- killed-with-child
for call in flock fcntl read; do
  fuzz 77 gives_up 0 -- "killed-in-$call"
  says 'cmapsim: deadlock:'
  says "task 0: $call"
done

test_case 'a loop of failing system calls is a spin'
for way in killed-{closing,probing}; do
  fuzz 77 gives_up 0 -- "$way"
  says 'cmapsim: spin:'
done

test_case 'what an input leaves is gone, and the program sees only the descriptors that it has inherited'
cmapsim-cc -rdynamic -o habits "$from/habits.c" -lcmap || exit 1
mkdir small merged
echo 1 >small/one
exec 3<&- 4<&- 5<&- 6<&- 7<&- 8<&-
for habit in closes closes-listed closes-range closes-raw; do
  fuzz 0 habits 20 -- $habit 9<small/one
  says 'keys selected for fuzzing: app.level'
done
ends 0 ./habits -merge=1 merged small -- closes-range 9<small/one
fuzz 0 habits 100 -- holds-memfd

test_case 'libraries that the program loads with dlopen'
gcc -shared -fPIC -o libplain.so "$from/module.c" || exit 1
gcc -shared -fPIC -DEAGER -o libeager.so "$from/module.c" || exit 1
gcc -shared -fPIC -DCLIENT -o libblind.so "$from/module.c" -lcmap || exit 1
cmapsim-cc -shared -fPIC -DCLIENT -o libcounted.so "$from/module.c" -lcmap || exit 1
fuzz 0 habits 100 -- loads ./libplain.so
says 'the run without faults was terminated by SIGTERM after 15.'
fuzz 0 habits 100 -- unloads ./libcounted.so
says 'selected for fuzzing: app.level, module.key'
[[ $err != *'no coverage instrumentation'* ]] || fail "$last" 'expected no note' "$err"
cmapsim-cc -shared -fPIC -DNO_BLOCK -o libreloaded.so "$from/module.c" || exit 1
fuzz 0 habits 10 -- reloads ./libreloaded.so
fuzz 0 habits 10 -- loads-twice ./libreloaded.so
fuzz 2 habits 10 -- reloads ./libcounted.so
says "cannot rerun the module's constructors"
fuzz 0 habits 10 -- loads ./libblind.so
says 'libblind.so calls corosync but has no coverage instrumentation'
fuzz 2 habits 10 -- loads ./libeager.so
says 'note: the program loaded ./libeager.so with dlopen'
says 'A later one exited with status 5'
cmapsim-cc -shared -fPIC -DREGISTERS -o libregisters.so "$from/module.c" || exit 1
fuzz 2 habits 10 -- loads ./libregisters.so
says 'the program loaded ./libregisters.so with dlopen'

test_case 'the summary shows how far the program got'
fuzz 2 habits 200 -- gives-up
says $'0 inputs reached a callback\ncmapsim: the run without faults exited with status 3 after 0.00...'
says $'was:\n  2\n  3\n  4\n  5\n  no device\n'
says 'covered only part of the program: the run without faults exited with status 3'
ends 0 ./habits -jobs=2 -workers=1 -runs=200 -seed=1 -- none
says 'cmapsim: of 400 inputs, '
[[ $err != *' 0 inputs reached'* && $err != *warning* ]] || fail "$last" 'expected callbacks' "$err"

test_case 'a search passes only on evidence'
fuzz 2 habits 3 -- starts-once
says 'A later one exited with status 1 after'
fuzz 2 habits -1 -- tracks-once
says 'behaviour depends on earlier inputs'
fuzz 77 habits 1000 -- late-crash
mv crash has-key
ends 2 ./habits has-key -- crashes-again
says 'A later one had a finding'
PARENT=$$ fuzz 2 habits 10 -- no-child
says 'but not in the learning runs'
fuzz 2 habits 0 -- executes-for-key
says 'in a learning run, the program uses a feature that fuzzers built with cmapsim-cc do not simulate: execv;'
says "The client's stack"
gcc -O2 -c "$from/habits.c" || exit 1
cmapsim-cc -o blind habits.o "$from/module.c" -lcmap || exit 1
fuzz 2 blind 10 -- none
says 'cmapsim: the code that calls corosync has no coverage instrumentation'
cmapsim-cc -O2 -fno-asynchronous-unwind-tables -shared -fPIC -DTHIN -o libthin.so "$from/module.c" -lcmap || exit 1
cmapsim-cc -o thin ./libthin.so -x c - <<<'int module_connect(long*); int main() { long h; module_connect(&h); }' || exit 1
fuzz 0 thin 10
gcc -fno-asynchronous-unwind-tables -DLIBRARY -c "$from/indirect.c" || exit 1
cmapsim-cc -DLINKED -o no_tables "$from/indirect.c" indirect.o -lcmap || exit 1
fuzz 2 no_tables 10
says 'cmapsim: the code that calls corosync has no coverage instrumentation'
cmapsim-cc -o mixed indirect.o -lcmap -include corosync/cmap.h -x c - \
  <<<'int library_connect(); int main() { cmap_handle_t h; cmap_initialize(&h); library_connect(); }' || exit 1
fuzz 0 mixed 10
says 'mixed+0x...'

test_case 'a search also passes only on evidence if libFuzzer starts other processes'
mkdir faults
printf '\x18\x00\x00\x00\x00' >faults/first
for mode in '-jobs=1 -runs=5 faults' '-fork=1 -runs=5 faults' '-merge=1 merged faults' \
  '-minimize_crash=1 -runs=5 faults/first' '-fork=1 -ignore_crashes=1 -max_total_time=20 faults'; do
  read -ra options <<<"$mode"
  ends 2 ./habits "${options[@]}" -- executes-at-fault
  says 'cmapsim: the program uses a feature that fuzzers built with cmapsim-cc do not simulate: execv;'
done
says 'a child was interrupted'
ends 2 ./habits -merge=1 merged small
says 'no input connected'
ends 2 ./blind -merge=1 merged small -- none
ends 0 ./habits -minimize_crash=1 -runs=20 has-key -- late-crash
ends 0 ./habits -help=1

test_case 'a stored input runs whole, and with the probe for leaks'
mkdir -p long/inner leaking
{ printf '\x1f\x00%.0s' {1..70} && tail -c +11 has-key; } >long/inner/crash
ends 77 ./habits -runs=0 long -- late-crash
ends 77 ./habits -runs=0 -seed_inputs=long/inner/crash -- late-crash
ends 0 ./habits -runs=0 -max_len=1 long -- none
says 'note: -max_len truncates some stored inputs'
printf '\x60' >leaking/sets-key
ends 77 ./habits -runs=0 leaking -- leaks
says 'cmapsim: leak:'
ends 77 ./habits -fork=1 -runs=1 leaking -- leaks
ends 0 ./habits -runs=0 -detect_leaks=0 leaking -- leaks
ends 2 ./habits small/one missing -- none
says 'cmapsim: missing: No such file or directory'
mkdir dangling
ln -s nowhere dangling/link
for given in dangling -seed_inputs=missing; do
  ends 2 ./habits -runs=0 $given -- none
  says 'No such file or directory; expected an input'
done
ends 0 ./habits -runs=0 -create_missing_dirs=1 made -- none
# cmapsim knows a build for AFL++ by this variable, and checks the files before it calls the driver.
cmapsim-cc -o like_afl habits.o -x c - -lcmap <<<'char* __afl_area_ptr;' || exit 1
ends 2 ./like_afl small missing -- none
says 'cmapsim: missing: No such file or directory'
mkdir empty
ends 2 ./like_afl -runs=1000 empty -- none
says 'a build for AFL++ ignores -runs=1000'
says 'no input files'

finish
