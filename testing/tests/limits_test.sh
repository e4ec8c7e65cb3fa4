#!/usr/bin/env bash
# Tests that users' code can neither exhaust the machine's memory, compute forever nor, in a
# property, change files.
set -uo pipefail
# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
source=testing/tests/limited.c
of_tests=(-Itesting/include "$source" "$(find -L testing -name libcmapsim_test.a | head -n 1)")
gcc -o "$work/tests" "${of_tests[@]}" && gcc -fsanitize=address -o "$work/asan_tests" "${of_tests[@]}" &&
  gcc -DPROGRAM -o "$work/program" "$source" &&
  gcc -DPROGRAM -fsanitize=address -o "$work/asan_program" "$source" || exit 1
cd "$work" || exit 1

test_case 'run ends a program that uses too much memory, in one process or in several'
for words in 'program - holds 80' 'asan_program - holds 80' 'program - children_hold 30'; do
  read -ra program <<<"./$words"
  run 1 --memory-limit=64MiB -- "${program[@]}"
  says 'limit memory'
  says 'the program used more than 64 MiB of memory; --memory-limit=SIZE changes the limit'
done
run 0 --memory-limit=64MiB -- ./program - children_share 40
run 0 --memory-limit=0 -- ./program - holds_briefly 80
run 2 --memory-limit=much -- ./program - holds 80
says '--memory-limit: "much" is not a size'

test_case 'so does a search of a build that RLIMIT_DATA cannot limit'
search 2 'limit memory' sweep --memory-limit=64MiB -- ./asan_program - holds 80

test_case 'such a unit test or case fails'
for program in ./tests ./asan_tests; do
  for how in unit case; do
    CMAPSIM_MEMORY_LIMIT=64MiB expect 1 'used more than 64 MiB of memory (set CMAPSIM_MEMORY_LIMIT' $program $how holds 80
  done
done
run 1 --memory-limit=64MiB -- ./tests unit children_hold 30
prints 'limit memory'
CMAPSIM_MEMORY_LIMIT=64MiB ends 0 ./tests unit children_share 40
CMAPSIM_MEMORY_LIMIT=2GB expect 2 'CMAPSIM_MEMORY_LIMIT: "2GB" is not a size' ./tests unit holds 80

test_case 'a test may compute for seconds, unless the user sets a lower limit'
ends 0 ./tests unit computes
for how in unit case; do
  CMAPSIM_CPU_LIMIT=100ms expect 1 'without making a system call (set CMAPSIM_CPU_LIMIT' ./tests $how computes
done
run 1 --cpu-limit=100ms -- ./tests unit computes
prints '= hang'
CMAPSIM_CPU_LIMIT=2 expect 2 'CMAPSIM_CPU_LIMIT: "2" has no unit' ./tests unit computes
run 2 --cpu-limit=2 -- ./tests unit computes
says '--cpu-limit: "2" has no unit'

test_case "a property's cases change no real file, and each starts from the real files"
content_is() { expect 0 '' cat "${@:2}" && prints_just "$1"; }
mkdir named outputs
echo precious | tee settings log.txt >named/file
export FILES='settings made named/file log.txt'
ends 0 ./tests case writes
ASAN_OPTIONS=log_path=log GCOV_PREFIX=$work ends 0 ./tests case writes
content_is $'precious\nprecious\nprecious' settings log.txt named/file
ends 1 test -e made

test_case 'coverage data, sanitizer logs, outputs and named directories stay real'
FILES='a.gcda b.profraw c-7.prof log.100 outputs/file named/file' LLVM_PROFILE_FILE=c-%p.prof ASAN_OPTIONS=log_path=log \
  TEST_UNDECLARED_OUTPUTS_DIR=$work/outputs CMAPSIM_WRITABLE=:named ends 0 ./tests case writes
for file in a.gcda b.profraw c-7.prof log.100 outputs/file named/file; do content_is changed $file; done
FILES=named/other run 0 --writable=named -- ./tests case writes
content_is changed named/other
CMAPSIM_WRITABLE=missing expect 2 'CMAPSIM_WRITABLE: missing is not an existing directory' ./tests case writes

test_case 'a unit test writes real files'
ends 0 ./tests unit writes
content_is changed settings

needs_corosync
test_case 'the limit applies to a daemon too; a correct one needs about 35 MiB'
run 2 --corosync --memory-limit=20MiB -- ./program - holds 1
says 'corosync used more than 20 MiB of memory; --memory-limit=SIZE'
expect 2 'corosync used more than 20 MiB of memory; --memory-limit=SIZE' \
  "$cmapsim" check --service=corosync --transport=shm --memory-limit=20MiB --findings=findings
finish
