#!/usr/bin/env bash
# Tests cmapsim/fuzz.h with libFuzzer and the sanitizers, in short and seeded searches.
set -uo pipefail
# shellcheck source=testing/tests/fuzz_testing.sh
source testing/tests/fuzz_testing.sh
example=fixtures/example_workspace/fuzz
compile right clang -fsanitize=fuzzer,address $example/{limit,limit_fuzzer}.c
compile wrong clang -fsanitize=fuzzer,address -DWRONG $example/{limit,limit_fuzzer}.c
compile values clang -fsanitize=fuzzer,address fixtures/fuzz/values.c
compile virtual clang++ -std=c++20 -fsanitize=fuzzer,address,undefined fixtures/fuzz/virtual_call.cc
compile_clients clients clang -fsanitize=fuzzer,address,undefined

test_case "the example's defect is found, and its right version passes"
fuzz 0 right 5000
fuzz 0 virtual 10
fuzz 77 wrong 50000
ends 77 "$work/wrong" "$work/crash"
ends 0 "$work/right" "$work/crash"

test_case "a target's own mutator is used"
compile own_mutator clang -fsanitize=fuzzer fixtures/fuzz/values.c -x c <(echo '#include <unistd.h>
void LLVMFuzzerCustomMutator(void) { _exit(42); }') -x none
ends 42 "$work/own_mutator" -runs=10

test_case 'the fuzzer finds the operands of comparisons'
for defect in number command; do DEFECT=$defect fuzz 77 values 300000; done

test_case "right clients pass, and wrong ones get the sanitizers' reports"
for client in glib-thread libqb; do CLIENT=$client fuzz 0 clients 2000; done
CLIENT=once DEFECT=frees-after-error fuzz 1 clients 100000
says 'double-free'
says ' in cmapsim_cmap_get_string'
# An empty value and a string each change between the client's two requests.
printf '\x09\x02\x0b\x00\x1f\x02\x18\x02\x03\x40\x05\x89\x02\x0b\x20' >"$work/grows"
printf '\x18\x02\x02\x40\x05\x09\x02\x01\x07' >"$work/other-type"
CLIENT=once ends 0 "$work/clients" "$work/grows" "$work/other-type"
CLIENT=uses_freed fuzz 1 clients 10
says 'heap-use-after-free'
says 'odd_clients.c:'
CLIENT=crashes fuzz 1 clients 10
CLIENT=overflows fuzz 77 clients 10
says 'runtime error: Signed integer overflow'
CLIENT=leaks_memory fuzz 77 clients 10
says 'LeakSanitizer'
CLIENT=exits_by_err fuzz 77 clients 10
says 'exited with status 1;'
CLIENT=allocates fuzz 77 clients 10 -malloc_limit_mb=50
says 'cmapsim: out of memory'
CLIENT=allocates fuzz 77 clients 10 -- -malloc_limit_mb=50
says 'cmapsim: out of memory'
for client in computes computes_and_waits; do CLIENT=$client fuzz 70 clients 10 -timeout=1; done
CLIENT=pairs_sockets fuzz 2 clients 10

test_case 'a search that has tested nothing does not pass, also if it would never end'
CLIENT=returns_early fuzz 2 clients 300
says 'cmapsim: of 300 inputs, '
CLIENT=does_nothing fuzz 2 clients -1
says 'cmapsim: of 100 inputs, 0 connected'
CLIENT=does_nothing fuzz 0 clients 50
CLIENT=does_nothing fuzz 2 clients 1 "$work/grows"
says 'no input connected'
# This input makes the first connect(2) fail, but the empty input connects.
printf '\x1b\x00\x00\x00\x00' >"$work/refused"
CLIENT=returns_early fuzz 0 clients 1 "$work/refused"
compile guarded clang -fsanitize=fuzzer -x c <(echo 'int LLVMFuzzerTestOneInput(void) { return 0; }') -x none
fuzz 2 guarded 300
says 'the target never called cmapsim_fuzz'
mkdir "$work"/{many,merged}
for number in {1..120}; do echo "$number" >"$work/many/$number"; done
CLIENT=does_nothing ends 0 "$work/clients" -merge=1 "$work"/{merged,many}
[[ $err != *'cmapsim: of '* ]] || fail "$last" 'a merge is no search'

finish
