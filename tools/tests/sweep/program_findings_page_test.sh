#!/usr/bin/env bash
# Tests that the commands of docs/corosync/findings.md find the defects of programs that the page
# lists. The second of its two parts (tools/bazel/parts.bzl) has the sweeps that take long.
set -uo pipefail
# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
PATH=$PATH:/usr/sbin
tick='`'

# The rows of the page's sweeps, with tabs between the cells.
rows() {
  sed -n '/^## Defects of programs/,/^## Defects of whole/p' docs/corosync/findings.md |
    awk -F ' [|] ' -v OFS='\t' -v cell="^${tick}cmapsim " '$2 ~ cell { print $1, $2, $3 }' |
    sed -E "s/^\| //; s/ \|$//; s/$tick//g"
}
[[ -n $(rows) ]] || fail 'the page has no sweeps'

# why_skipped PROGRAM
why_skipped() {
  if ! command -v "$1" >/dev/null; then
    echo 'is not installed'
  elif [[ ($1 == sbd || $1 == pacemakerd) && $EUID != 0 ]]; then
    echo 'needs root'
  elif [[ $1 == pacemakerd ]] && ! install -o hacluster /dev/null "$work/owned"; then
    echo 'needs the user hacluster'
  fi
}

before=
while IFS=$'\t' read -r plan command text; do
  test_case "$plan"
  eval "words=(${command/bazel-bin\//})"
  read -r program _ <<<"${command#* -- }"
  [[ $program == @(pacemakerd|sbd|*_right) ]] && part=1 || part=0
  ((part == GTEST_SHARD_INDEX)) || continue
  why=$(why_skipped "${program#bazel-bin/}")
  if [[ -n $why ]]; then
    echo "skipped: $plan: $program $why"
  elif [[ $command == "$before" ]]; then
    prints "$text"
  else
    # The watcher itself is right.
    [[ $program == *_right ]] && status=0 || status=1
    # shellcheck disable=SC2154 # eval sets it
    search "$status" "$text" "${words[@]:1}"
    before=$command
  fi
done < <(rows)

finish
