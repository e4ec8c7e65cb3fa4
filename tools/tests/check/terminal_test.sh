#!/usr/bin/env bash
# Tests that what commands print for people fits a terminal of 80 columns, and can be pasted.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
wrong=$PWD/fixtures/wrong/callback_twice.so
PATH=$PWD/tools:$PATH
cd "$TEST_TMPDIR" || exit 1

fits() {
  test_case "cmapsim $1"
  script --quiet --command "stty cols 80 && cmapsim $1" /dev/null </dev/null |
    sed 's/\r$//; s/\x1b\[[0-9;]*[A-Za-z]//g' | tr '\r' '\n' |
    sed -E 's/k{60,}/k/g' >screen # a generated key may be longer than any line
  [[ -s screen ]] || fail "$1 prints nothing"
  ! grep -qE '^.{81}' screen || fail "$1 does not fit:" "$(grep -m 3 -E '^.{81}' screen)"
}

check='check --service=sim --transport=shm --cases=20 --shrink-seconds=0'
fits "$check --clause='cmap_get.errors.*'"
fits "$check --clause='cmap_track_add.n*' --format=json --output=good.json"
grep -qE '^(conforms|no difference)' screen || fail '--output hides the verdict'
fits "$check --clause='cmap_track_add.n*' --format=json --output=bad.json --library='$wrong'"
# A shell joins the lines of a command.
sed -n '/^replay: /,/[^\\]$/{s/^replay: //;p;/[^\\]$/q}' screen >replay.sh
[[ $(bash replay.sh) == *'= finished'* ]] || fail 'a wrapped command does not run:' "$(<replay.sh)"
fits 'compare good.json bad.json'
fits 'help sweep'
fits "explain '*'"
fits 'explain host.poll.errno'
fits 'sweep'
fits 'sweep --scenario=ONE/one-pending --transport=socket --documented-only'
fits "sweep --faults='service.*' -- corosync-cmapctl -g totem.version"
fits 'shrink fixtures/plans/expectations/one-deleted-tracker.yaml --output=small.yaml'
fits 'run --until=1h -- corosync-cmapctl -t test.a'

finish
