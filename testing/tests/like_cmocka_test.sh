#!/usr/bin/env bash
# Tests that a suite has the same results with cmapsim's macros as with cmocka's own.
# CPATH, LIBRARY_PATH and LD_LIBRARY_PATH select another installation of cmocka 1.1.
set -uo pipefail
# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
compile=(gcc -Wall -Wextra -Werror -Wno-deprecated-declarations -Itesting/include
  testing/tests/frameworks/like_cmocka.c)
"${compile[@]}" -DPLAIN -o "$work/plain" -lcmocka &&
  "${compile[@]}" "$(find -L testing -name libcmapsim_test.a | head -n 1)" -o "$work/simulated" -lcmocka || exit 1

# Writes the status, the output and the XML into $work/NAME.results. A message that does not end
# with the location of an assertion gets that of its group, which is removed here.
results() { # NAME FORMAT GROUP
  local groups
  groups=$(grep -n cmocka_run_group testing/tests/frameworks/like_cmocka.c | cut -d: -f1 | paste -sd '|')
  rm -f "$work/xml"
  CMOCKA_MESSAGE_OUTPUT=$2 CMOCKA_XML_FILE=$work/xml "$work/$1" "$3" >"$work/log" 2>"$work/errors"
  {
    echo "status $?"
    cat "$work/log"
    grep -E '^(ERROR: number|\[  (ERROR|FAILED|PASSED|SKIPPED) +\] \w)' "$work/errors"
    [[ $2 != XML ]] || cat "$work/xml"
  } | sed -E -e 's/ time="[^"]*"|0x[0-9a-f]{8,}//g' -e "/^(#|   ) \S*:($groups): error: Failure!$/d" \
    -e "s/^\S*:($groups): error: Failure!//" >"$work/$1.results"
}

while read -r format group text; do
  test_case "$format $group"
  results plain "$format" "$group"
  results simulated "$format" "$group"
  expect 0 "$text" cat "$work/plain.results"
  same_files 'the results differ from those of plain cmocka' "$work/plain.results" "$work/simulated.results"
done <<'END'
XML bodies failures="10" errors="6" skipped="2"
STDOUT bodies event teardown: Allocated
TAP state event test: allocated
TAP broken event fixture: no state
XML leaking tests="2" failures="0"
XML overrunning Guard block
TAP table event test: second
END
finish
