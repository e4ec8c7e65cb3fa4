#!/usr/bin/env bash
# Tests that no fault is injected into the calls with which a program writes its coverage.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
source=$PWD/fixtures/programs/others/dumps_coverage.c
cd "$work" || exit 1

# faults STATUS: sweeps ./program, and sets $faults to the number of its faults.
faults() {
  call "$1" sweep --jobs=1 --faults='host.[cm]*.errno*' --format=json --output=findings -- ./program
  faults=$(jq '.[0].counts.faults' <<<"$out")
}
# has_plain_faults COMPILER FLAG...
has_plain_faults() {
  "$@" -o program "$source" -lcmap || exit 1
  faults 0
  [[ $faults == "$plain" ]] || fail "$*" "$faults faults, and $plain without coverage"
}

test_case 'a build for coverage has the faults of a plain build'
gcc -o program "$source" -lcmap || exit 1
faults 0
plain=$faults
((plain > 0)) || fail "$last" 'expected faults'

has_plain_faults gcc --coverage
says 'name its directory with --writable=DIR'
has_plain_faults gcc --coverage -DDUMP=__gcov_dump
has_plain_faults clang --coverage -DDUMP=__gcov_dump
has_plain_faults clang -fprofile-instr-generate -DDUMP=__llvm_profile_write_file
has_plain_faults gcc --coverage -s
has_plain_faults gcc --coverage -Wl,--retain-symbols-file=/dev/null,-x
has_plain_faults clang --coverage -s
has_plain_faults clang -fprofile-instr-generate -s

test_case 'the runtime is in a library'
gcc --coverage -shared -fPIC -o libwhole.so "$source" -lcmap && gcc -o program -L. -lwhole -Wl,-rpath,"$PWD" || exit 1
faults 0
[[ $faults == "$plain" ]] || fail 'a library with coverage' "$faults faults, and $plain without coverage"

test_case 'the runtime is in a plugin with a relative name, and allocates while that is loaded'
loader='#include <dlfcn.h>
#include <stdio.h>
int main(void) {
  void* file = dlopen("./libwhole.so", RTLD_NOW);
  return file ? ((int (*)(void))dlsym(file, "work"))() : fputs("no plugin", stderr) >= 0;
}'
clang --coverage -Dmain=work -shared -fPIC -o libwhole.so "$source" -lcmap && gcc -o program -x c <(echo "$loader") || exit 1
faults 0

test_case "the program's own exit handler still gets its faults"
gcc --coverage -DWRONG -o program "$source" -lcmap || exit 1
faults 1

finish
