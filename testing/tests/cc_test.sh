#!/usr/bin/env bash
# Tests cmapsim-cc with unchanged programs, in short and seeded searches.
set -uo pipefail
# shellcheck source=testing/tests/cc_testing.sh
source testing/tests/cc_testing.sh
nodes=$PWD/fixtures/example_workspace/program/nodes.c

# build NAME cc|c++ ARGUMENT...
build() { "$prefix/bin/cmapsim-$2" -Wall -Wextra -Werror -o "$work/$1" "${@:3}" -lcmap || exit 1; }

test_case "the README's example: its crash repeats alone, and its plan in a plain build"
build right cc -fprofile-instr-generate="$work/profile" "$nodes"
build wrong cc -DWRONG "$nodes"
fuzz 0 right 5000
says 'keys selected for fuzzing: nodelist.node.0.nodeid'
[[ $out$err != *'nodes: '* ]] || fail "$last" "expected none of the output of inputs with faults"
[[ -s $work/profile ]] || fail "$last" 'expected a profile'
fuzz 1 wrong 20000
ends 1 "$work/wrong" "$work/crash"
take_plan
gcc -fsanitize=address -DWRONG -o "$work/plain" "$nodes" -lcmap || exit 1
expect 1 'stack-buffer-overflow' "$cmapsim" run --plan="$work/plan.yaml" -- "$work/plain"
# As in the fuzzer, the sanitizer's own readings of the clock take no time.
clang -fsanitize=address -o "$work/plain" "$nodes" -lcmap || exit 1
write_plan 'clock: {reading: 100us}
steps: []'
ends 0 "$cmapsim" run --plan="$work/plan.yaml" --trace="$work/trace" -- "$work/plain"
grep -qE '^[0-9]{1,6} < [0-9]+ CS_OK handle=h1' "$work/trace" || fail "$last" 'expected a connection within 1 ms'

test_case 'a tool with a library and with arguments of its own'
build libfresh.so cc -shared -fPIC -Wl,-z,relro,--no-undefined "$from/fresh_library.c"
build tool c++ -std=c++17 "$from/fresh_tool.cc" "$work/libfresh.so"
ASAN_OPTIONS=quarantine_size_mb=1 fuzz 0 tool 2000 -print_final_stats=1 -- -ab 'two words'
(($(sed -n 's/^stat::peak_rss_mb: *//p' <<<"$err") < 200)) || fail "$last" 'expected freed memory' "$err"
ASKS_FOR_TOO_MUCH=1 ASAN_OPTIONS=allocator_may_return_null=1 fuzz 0 tool 10 -- -ab 'two words'
FAILS_AT_EXIT=1 fuzz 77 tool 10 -- -ab 'two words'
says "  the tool's own output"
ends 0 env -C "$work" ./tool -jobs=1 -workers=1 -runs=10 -- -ab 'two words'
fuzz 2 tool 10 -ab
says "put the program's own arguments after --"

test_case 'two libraries may define the same variable, and its overflow is still found'
for name in one two; do
  build "lib$name.so" cc -shared -fPIC -x c - <<<"int twice[2]; int $name(int at) { return twice[at]; }"
done
build twice cc "$work"/lib{one,two}.so -x c - <<<'#include <corosync/cmap.h>
int one(int), two(int);
int main(int count, char** words) {
  cmap_handle_t handle;
  return words && cmap_initialize(&handle) == CS_OK ? one(0) + two(count) : 1;
}'
fuzz 0 twice 200
ends 1 env -C "$work" ./twice -runs=200 -- beyond
says global-buffer-overflow

test_case "a library's profile counts all inputs"
profile=(-fprofile-instr-generate="$work/%m.profraw" -fcoverage-mapping)
build libcounted.so cc -shared -fPIC "${profile[@]}" -x c - <<<'int counted(void) { return 0; }'
build counts cc "${profile[@]}" "$work/libcounted.so" -x c - <<<'#include <corosync/cmap.h>
int counted(void);
int main(void) {
  cmap_handle_t handle;
  return counted() + cmap_initialize(&handle) != CS_OK;
}'
fuzz 0 counts 200
llvm-profdata merge -o "$work/profile" "$work"/*.profraw
count_of() { llvm-profdata show --function="$1" "$work/profile" | sed -n 's/^ *Function count: //p'; }
(($(count_of counted) >= 200 && $(count_of counted) == $(count_of main))) ||
  fail "$last" "the library counts $(count_of counted) calls, and the program $(count_of main)"
ends 0 cmapsim-cc --coverage -o "$work/gcov" "$nodes" -lcmap
says 'coverage is not supported'
ends 2 cmapsim-cc -fsanitize=undefined,leak -o "$work/leak" "$nodes" -lcmap
says 'the leak sanitizer is not supported'

test_case 'each defect of a daemon is found'
build daemon cc "$from/daemon.c"
ASAN_OPTIONS=detect_stack_use_after_return=1 fuzz 0 daemon 2000 -- none
while read -r defect status finding; do
  fuzz "$status" daemon 20000 -- "$defect"
  says "$finding"
  [[ ! $defect =~ ^(lock|join|spin)$ || $err =~ $'\n  thread 0 '.*' at daemon.c:' ]] ||
    fail "$last" 'expected the stack of each thread' "$err"
  [[ ! $defect =~ ^(memory|iterator|tracker|lock)$ || $err =~ $'\nSUMMARY: cmapsim: '(leak|deadlock)\ [^$'\n']*daemon.c:[0-9]+' in changed' ]] ||
    fail "$last" 'expected the callback in the SUMMARY line' "$err"
  [[ $defect != spin ]] || says 'SUMMARY: cmapsim: spin /...'
  ((status == 2)) || ends "$status" "$work/daemon" "$work/crash" -- "$defect"
done <<'END'
memory 77 leak: the number of unreachable memory blocks
connection 77 leak: the number of open connections
iterator 77 leak: the number of open iterators
tracker 77 leak: the number of trackers
unchecked 1 Not in the plan: allocation
late-key 77 only.in.callback
named-key 77 app.only_in_a_comparison
word 77 network.port
missing 77 other.name
lock 77 cmapsim: deadlock:
join 77 task 0: pthread_join
spin 77 cmapsim: spin:
signal 77 SIGUSR2
ending 77 SIGTERM
trap 77 crash: SIGTRAP
cancelled 77 SIGTERM
executes 2 the program uses a feature that fuzzers built with cmapsim-cc do not simulate: execv;
END
fuzz 2 daemon 200
says 'nothing was tested'
ends 2 "$work/daemon" "$nodes"

test_case "an input's trace does not depend on the inputs before it"
build traces cc -DDRIVER -Wl,--wrap=LLVMFuzzerRunDriver "$from"/{daemon,random_inputs}.c
ends 0 "$work/traces" 0 300 -- none
later=$(tail -n 20 <<<"$out")
ends 0 "$work/traces" 281 300 -- none
prints_just "$later"

test_case 'the other services of corosync'
build services cc "$from/other_services.c" -lcfg -lcpg -lquorum -lvotequorum
fuzz 0 services 1000
for mode in follow death; do
  fuzz 77 services 20000 -- $mode
  says "strcmp(mode, \"$mode\")"
done
write_plan 'added_keys: [{key: nodelist.node.0.nodeid, value: uint32:7}]
steps: []'
CMAPSIM_FUZZ_PLAN=$work/plan.yaml fuzz 2 services 10 -- zero_copy
says 'node 7 is node1'
says 'do not simulate: cpg_zcb_free;'
CMAPSIM_FUZZ_PLAN=$work/missing fuzz 2 services 10

test_case "a hand-written target may exit and use GLib's default context"
read -ra glib < <(pkg-config --cflags --libs glib-2.0)
build clients cc -fsanitize=fuzzer "$from"/{mirror,plain_loops,glib_loop,libqb_loop,odd_clients}.c -lqb "${glib[@]}"
CLIENT=exits_by_err fuzz 2 clients 10
says 'the run without faults exited with status 1'
CLIENT=glib DEFECT=default-context fuzz 0 clients 500
CLIENT=glib DEFECT=tries-once fuzz 77 clients 5000

test_case 'any other program runs as usual, also with a leak'
build usual cc -x c - <<<'#include <stdlib.h>
int main(int count, char** words) { return malloc(1) && words ? count : 0; }'
ends 3 "$work/usual" -- -runs=1
ends 2 env CMAPSIM_FUZZ_ENGINE=other "$prefix/bin/cmapsim-cc" "$nodes"

finish
