#!/usr/bin/env bash
# Tests that a suite has the same results with the plugin as with plain pytest.
# PYTHON selects another installation of pytest.
set -uo pipefail
# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
export PYTHONPATH=$PWD/testing/bindings PYTHONDONTWRITEBYTECODE=1
# Debian's pytest is installed for Debian's Python, which need not be the first in PATH.
python=${PYTHON:-python3}
"$python" -c 'import pytest' 2>/dev/null || python=/usr/bin/python3

# Writes the status, the verdicts, the warnings, the XML and the fixtures' events into $work/NAME.
results() { # NAME OPTION...
  rm -f "$work/events"
  EVENTS=$work/events "$python" -m pytest -p no:cacheprovider -qrA --tb=line -o junit_family=xunit1 \
    --junit-xml="$work/xml" testing/bindings/like_pytest.py "${@:2}" >"$work/log" 2>&1
  {
    echo "status $?"
    grep -E '^([A-Z]{4,}[ (]|[0-9]+ (failed|passed)|!+ )|Warning: ' "$work/log" | sed -E 's/ in [0-9.]+s.*//'
    grep -oE '<(testsuite|testcase|failure|error|skipped|property)( [^>]*)?>' "$work/xml" |
      sed -E 's/ (time|timestamp|hostname)="[^"]*"//g'
    cat "$work/events"
  } | sed -E 's/0x[0-9a-f]+//g' >"$work/$1"
}

while read -ra options; do
  test_case "pytest ${options[*]}"
  PLAIN=1 results plain "${options[@]}"
  results simulated -p pytest_cmapsim "${options[@]}"
  expect 0 'shared torn down' cat "$work/plain"
  same_files 'the results differ from those of plain pytest' "$work/plain" "$work/simulated"
done <<'END'
--capture=fd
--deselect testing/bindings/like_pytest.py::test_ends_the_session
--exitfirst
END
finish
