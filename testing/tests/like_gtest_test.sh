#!/usr/bin/env bash
# Tests that a suite has the same results with cmapsim's macros as with GoogleTest's own.
set -uo pipefail
# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
unset XML_OUTPUT_FILE
compile=(g++ -std=c++14 -Wall -Wextra -Werror -Itesting/include testing/tests/frameworks/like_gtest.cc)
"${compile[@]}" -DPLAIN -o "$work/plain" -lgmock -lgtest &&
  "${compile[@]}" "$(find -L testing -name libcmapsim_test.a | head -n 1)" -o "$work/simulated" -lgmock -lgtest || exit 1

# Writes the status, the verdicts, the events and the XML into $work/NAME.results. The test program
# calls its listeners after the test, so their lines are compared separately. cmapsim adds the end
# of the trace to a message, and has its own words for an exception.
results() { # NAME OPTION...
  "$work/$1" --gtest_print_time=0 --gtest_output="xml:$work/xml" "${@:2}" >"$work/log" 2>&1
  {
    echo "status $?"
    grep -E '^(\[|event)' "$work/log"
    grep -E '^(\[ RUN|listener)' "$work/log"
    perl -0pe 's/ (time|timestamp)="[^"]*"//g; s/&#x0A;The end of the trace:[^"]*//g;
      s/\nThe end of the trace:.*?(?=\]\]><\/)//gs;
      s/(C\+\+ exception with|The test threw an exception).*?(\]\]>|" type=)/exception$2/g' "$work/xml"
  } >"$work/$1.results"
}

while read -ra options; do
  test_case "${options[*]}"
  results plain "${options[@]}"
  results simulated "${options[@]}"
  expect 0 '<failure message=' cat "$work/plain.results"
  same_files 'the results differ from those of plain GoogleTest' "$work/plain.results" "$work/simulated.results"
done <<'END'
--gtest_filter=*
--gtest_filter=Bodies.* --gtest_fail_fast
--gtest_filter=*Twice:*LeftOut:Suite.* --gtest_also_run_disabled_tests --gtest_repeat=2 --gtest_shuffle --gtest_random_seed=1
END
finish
