#!/usr/bin/env bash
# Tests that a suite has the same results with cmapsim's macro as with Check's own.
set -uo pipefail
# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
ulimit -c 0
compile=(gcc -Wall -Wextra -Werror -Itesting/include testing/tests/frameworks/like_check.c)
libraries=(-lcheck -lsubunit -lm -lrt -pthread)
"${compile[@]}" -DPLAIN -o "$work/plain" "${libraries[@]}" &&
  "${compile[@]}" "$(find -L testing -name libcmapsim_test.a | head -n 1)" -o "$work/simulated" "${libraries[@]}" ||
  exit 1

# Writes the status, the output, the events and the XML into $work/NAME.results.
results() { # NAME
  CK_XML_LOG_FILE_NAME=$work/xml "$work/$1" >"$work/log" 2>"$work/errors"
  {
    echo "status $?"
    cat "$work/log"
    grep '^event' "$work/errors"
    grep -vE '<(datetime|duration)>' "$work/xml"
  } >"$work/$1.results"
}

for forks in yes no; do
  test_case "CK_FORK=$forks"
  export CK_FORK=$forks
  results plain
  results simulated
  expect 0 'event second teardown: 3' cat "$work/plain.results"
  same_files 'the results differ from those of plain Check' "$work/plain.results" "$work/simulated.results"
  ends 0 xmllint --noout "$work/xml"
done
finish
