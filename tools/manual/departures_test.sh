#!/usr/bin/env bash
# Tests that docs/corosync/departures.md is up to date with the expectations.
set -euo pipefail

docs/departures --print >"${TEST_TMPDIR:?}/departures.md"
diff -u docs/corosync/departures.md "$TEST_TMPDIR/departures.md" || {
  echo "FAILED: docs/corosync/departures.md is not what the expectations say: bazel run //docs:departures"
  exit 1
}
