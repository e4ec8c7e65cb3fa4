#!/usr/bin/env bash
# Tests that tools/dev/mutation detects some mutants of the reimplementation, and names a survivor.
set -uo pipefail

failures=0
results=${TEST_TMPDIR:?}/results

# campaign OPTION...: its output in $said, its exit status in $status.
campaign() {
  status=0
  said=$(tools/dev/mutation --bin="$PWD" --jobs=2 --most-cases=100 --results="$results" "$@" 2>&1) ||
    status=$?
}

fail() {
  echo "FAILED $1: exit status $status: $said" >&2
  failures=$((failures + 1))
}

campaign --subject=reimplementation --first=6
[[ ${said##*$'\n'} =~ ^reimplementation\ [4-6]\ of ]] || fail 'at least 4 of the first 6 are detected'

campaign --subject=reimplementation --first=6
[[ $said == 'detected first by'* ]] || fail 'what is known is not checked again'

# Any other odd number works as well, so no check can detect this mutant.
cat >"$TEST_TMPDIR/harmless" <<'END'
{"subject": "reimplementation", "id": "harmless", "file": "fixtures/reimplementation/handles.cc", "nth": 0, "before": "constexpr uint32_t kSpread = 2654435761;", "after": "constexpr uint32_t kSpread = 2654435763;"}
END
campaign --list="$TEST_TMPDIR/harmless"
[[ $status == 1 && $said == *'survived: harmless'* ]] || fail 'a survivor is named'
[[ ${said##*$'\n'} == 'reimplementation 0 of 1 (0.0 %)'* ]] || fail 'a survivor counts'

exit $((failures > 0))
