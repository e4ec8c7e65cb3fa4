#!/usr/bin/env bash
# Tests that a suite has the same results with cmapsim's macros as with GoogleTest's own.
set -uo pipefail
# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
unset XML_OUTPUT_FILE
compile=(g++ -std=c++14 -Wall -Wextra -Werror -Itesting/include testing/tests/frameworks/like_gtest.cc)
"${compile[@]}" -DPLAIN -o "$work/plain" -lgtest &&
  "${compile[@]}" "$(find -L testing -name libcmapsim_test.a | head -n 1)" -o "$work/simulated" -lgtest || exit 1

# Writes the status, the verdicts, the events and the XML into $work/NAME.results. The test program
# calls its listeners after the test, so their lines are compared separately.
results() { # NAME
  "$work/$1" --gtest_print_time=0 --gtest_output="xml:$work/xml" >"$work/log" 2>&1
  {
    echo "status $?"
    grep -E '^(\[|event)' "$work/log"
    grep -E '^(\[ RUN|listener)' "$work/log"
    grep -oE '<(testsuite|testcase) [^>]*|<(failure|skipped)' "$work/xml" |
      sed -E 's/ (time|timestamp|file|line)="[^"]*"//g'
  } >"$work/$1.results"
}
results plain
results simulated
expect 0 'event Runs/4: TearDown' cat "$work/plain.results"
same_files 'the results differ from those of plain GoogleTest' "$work/plain.results" "$work/simulated.results"
finish
