#!/usr/bin/env bash
# Tests that `fuzz` sees which edges of a program's code a run took, with both of clang's options
# for that.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh

if ! command -v clang >/dev/null; then
  echo 'skipped: there is no clang; install the package clang'
  exit 0
fi

# features FLAG...: compiles a program with these flags, and prints what a short search sees as new.
features() {
  clang "$@" fixtures/programs/others/combination.c -lcmap -o "$work/combination" &&
    "$cmapsim" fuzz --runs=8 --format=json --output="$work/findings" -- "$work/combination" \
      2>"$work/err" </dev/null | grep -o '"features": *[0-9]*' | grep -o '[0-9]*$'
}

none=$(features)
for coverage in inline-8bit-counters trace-pc-guard; do
  test_case "$coverage"
  count=$((count + 1))
  seen=$(features -fsanitize-coverage=$coverage)
  ((seen > none)) || fail "fuzz with $coverage" "$seen features, and $none without" "$(<"$work/err")"
done

finish
