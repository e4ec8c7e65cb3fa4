#!/usr/bin/env bash
# Tests what a sweep of a program costs, by counts: its runs, and the work of each.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
clients=fixtures/programs/wrong

sweep() { search "$1" '' sweep --jobs=1 "${@:2}"; }

# Sets $runs to those of a whole sweep, and makes hardly any.
count_runs() {
  call 2 sweep --output="$work/findings" --for=1ms "$@"
  [[ $err =~ of\ ([0-9]+)\ runs ]] || fail "$last" "$err"
  runs=${BASH_REMATCH[1]-0}
}

test_case 'a loop over keys is a loop'
count_runs -- corosync-cmapctl
((runs <= 730)) || fail "$last" "$runs runs"
says '--every-point tests them all'
count_runs --every-point -- corosync-cmapctl
((runs >= 4000)) || fail "$last" "$runs runs"
[[ $err != *'the sweep skips'* ]] || fail "$last" "$err"

test_case 'a defect at one key of the loop is still found'
for where in last type name place; do
  sweep 1 --faults='service.reply.error*' -- "$clients/skips_key_wrong" "$where"
  prints 'finding: wrong answer'
done
sweep 0 --faults='service.reply.error*' -- "$clients/skips_key_right"

# Sets $faults to the page faults of a sweep with one job.
count_page_faults() {
  ends 0 python3 tools/tests/sweep/count_page_faults.py \
    "$cmapsim" sweep --jobs=1 --output="$work/findings" "$@"
  faults=$out
}

test_case 'neither a run nor its check makes rings, or starts a world'
get=(-- corosync-cmapctl -g totem.version)
count_page_faults --faults='host.mmap.delay' "${get[@]}"
of_12_runs=$faults
count_page_faults --faults='host.*.delay' "${get[@]}"
of_85_runs=$faults
each=$(((of_85_runs - of_12_runs) / 73))
((each <= 29)) || fail "$last" "$each page faults for a run"
count_page_faults --faults='host.*.delay' --check=true "${get[@]}"
each=$(((faults - of_85_runs) / 85))
((each <= 150)) || fail "$last" "$each page faults for a check"

test_case 'a program whose threads end keeps its snapshot'
sweep 0 --faults='host.mmap.*' -- fixtures/programs/joins_threads
[[ $out != *'cannot use a snapshot'* ]] || fail "$last" "$out"

finish
