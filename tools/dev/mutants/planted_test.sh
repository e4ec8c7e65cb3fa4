#!/usr/bin/env bash
# Tests that docs/development/matrix.md has the right number of planted defects.
set -uo pipefail

now=$(tools/dev/matrix --planted) || exit 1
[[ $now == *' deliberately faulty libraries violate '* ]] || {
  echo "FAILED tools/dev/matrix --planted counts nothing: $now" >&2
  exit 1
}
[[ $(<docs/development/matrix.md) == *"$now"* ]] && exit
echo 'FAILED docs/development/matrix.md: its part of planted defects is old; run tools/dev/matrix, or replace it by:' >&2
echo "$now" >&2
exit 1
