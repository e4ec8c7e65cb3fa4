#!/usr/bin/env bash
# Tests how a sweep judges the reports of LeakSanitizer.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
source=fixtures/programs/others/loses_string.c
line=$(grep -n '/\* allocates \*/' $source | cut -d: -f1)
gcc -g -fsanitize=address -o "$work/program" $source -lcmap || exit 1

sweep() { search "$1" "$2" sweep --jobs=1 --faults='service.reply.error CS_ERR_NO_MEMORY' -- "$work/program" "${@:3}"; }

test_case 'a leak that the run without faults has too is no finding'
sweep 0 'no finding' always
prints 'LeakSanitizer reports 1 leak even without faults, the first in show_nodes'

test_case 'another leak is one, with the line that has got the string'
ASAN_OPTIONS=color=always sweep 1 'finding: memory leak' always leaks
prints "8 bytes in 1 block, allocated in show_cluster at loses_string.c:$line"

test_case "the sanitizer's report and status are not the program's error report"
sweep 1 'finding: wrong answer' leaks hides

test_case "a tracker keeps its user data reachable only as long as it exists"
sweep 1 '40 bytes in 1 block, allocated in show_with_tracker' loses-data
sweep 0 'no finding' stays
[[ $out$err != *LeakSanitizer* ]] || fail "$last" 'expected no leak' "$out$err"

test_case 'a static sanitizer'
gcc -g -fsanitize=address -static-libasan -o "$work/program" $source -lcmap || exit 1
sweep 1 'finding: memory leak' leaks

test_case 'the sanitizer alone'
gcc -g -fsanitize=leak -o "$work/program" $source -lcmap || exit 1
sweep 1 'finding: memory leak' leaks

finish
