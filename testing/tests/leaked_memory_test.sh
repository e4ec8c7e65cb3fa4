#!/usr/bin/env bash
# Tests that LeakSanitizer fails a test for the memory of its body, and for no other.
set -uo pipefail
# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
gcc -shared -fPIC -o "$work/libearly.so" -x c - <<<'#include <stdlib.h>
void* volatile early;
__attribute__((constructor)) static void lose(void) { early = malloc(5), early = 0; }' || exit 1
arguments=(-Itesting/include testing/tests/leaked_memory.c '-Wl,--no-as-needed' "$work/libearly.so"
  "$(find -L testing -name libcmapsim_test.a | head -n 1)")
gcc -fsanitize=address -o "$work/tests" "${arguments[@]}" &&
  gcc -fsanitize=leak -o "$work/lsan_tests" "${arguments[@]}" || exit 1

for how in unit case; do
  test_case "$how: memory from before the fork is no leak"
  ends 0 "$work/tests" $how keeps
  expect 1 '77 byte(s) leaked in 1 allocation(s)' "$work/tests" $how loses

  test_case "$how: only CMAPSIM_LEAK_MEMORY allows a leak of memory"
  ends 0 "$work/tests" $how allows_memory
  expect 1 '77 byte(s) leaked' "$work/tests" $how allows_descriptors

  test_case "$how: a block of realloc counts, although LSan calls no hook for it"
  ends 0 "$work/lsan_tests" $how keeps
  expect 1 'LeakSanitizer: detected memory leaks' "$work/lsan_tests" $how reallocates
done
finish
