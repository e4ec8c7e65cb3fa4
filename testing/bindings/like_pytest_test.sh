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
    -o junit_logging=all --basetemp="$work/base" --junit-xml="$work/xml" \
    testing/bindings/like_pytest.py "${@:2}" >"$work/log" 2>&1
  {
    echo "status $?"
    grep -aE '^([A-Z]{4,}[ (]|[0-9]+ (failed|passed)|!+ )|Warning: ' "$work/log" | sed -E 's/ in [0-9.]+s.*//'
    # Plain pytest captures its own progress letters of subtests as the test's output.
    xmllint --format "$work/xml" | sed -E 's/ (time|timestamp|hostname)="[^"]*"//g; s/^u+$//'
    cat "$work/events"
  } | sed -E 's/0x[0-9a-f]+//g' >"$work/$1"
}

while read -ra options; do
  test_case "pytest ${options[*]}"
  PLAIN=1 results plain "${options[@]}"
  results simulated -p pytest_cmapsim "${options[@]}"
  expect 0 '</testsuites>' tail "$work/plain"
  prints 'shared torn down'
  same_files 'the results differ from those of plain pytest' "$work/plain" "$work/simulated"
done <<'END'
--capture=fd
--deselect testing/bindings/like_pytest.py::test_ends_the_session
--exitfirst
END
finish
