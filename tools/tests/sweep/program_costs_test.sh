#!/usr/bin/env bash
# Tests what a sweep of a program costs, by counts: its runs, and the work of each.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
clients=fixtures/programs/wrong

sweep() { search "$1" '' sweep --jobs=1 "${@:2}"; }

# Sets $faults to those of a whole sweep, and makes a hundredth of its runs.
count_faults() {
  ends "$1" "$cmapsim" sweep --output="$work/findings" --shard=1/100 "${@:2}"
  [[ $out =~ \;\ ([0-9]+)\ faults ]] || fail "$last" "$out"
  faults=$((BASH_REMATCH[1] * 100))
}

# --- a loop over keys is a loop
count_faults 0 -- corosync-cmapctl
((faults <= 600)) || fail "$last" "$faults faults"
says '--every-point takes all'
count_faults 0 --every-point --faults='service.reply.delay' -- corosync-cmapctl
((faults >= 300)) || fail "$last" "$faults faults"
[[ $err != *'left out'* ]] || fail "$last" "$err"

# --- a defect at one key of the loop is still found
for where in last type name place; do
  sweep 1 --faults='service.reply.error*' -- "$clients/skips_key_wrong" "$where"
  prints 'finding: wrong answer: cmap_get'
done
sweep 0 --faults='service.reply.error*' -- "$clients/skips_key_right"

finish
