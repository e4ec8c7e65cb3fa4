#!/usr/bin/env bash
# Tests that no correct program is blamed: sweeps of the programs in fixtures/programs/right, and
# searches with several faults for some of them, have no finding. Each build tests another third.
# shellcheck disable=SC2317 # xargs calls the functions
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
programs=fixtures/programs/right

# blames NAME COMMAND...: prints what is wrong.
blames() {
  local name=$1 plan=() out status
  shift
  [[ ! -e $programs/$name.yaml ]] || plan=("--plan=$programs/$name.yaml")
  out=$("$cmapsim" "$@" --output="$work/findings" "${plan[@]}" -- "$programs/$name" 2>&1 </dev/null)
  status=$?
  [[ $status == 0 && $out == *'no finding'* ]] ||
    printf '%s of %s: exit status %s\n%s\n' "$1" "$name" "$status" "$out"
}
# judge NAME [fuzz]
judge() {
  blames "$1" sweep
  [[ -z ${2-} ]] || blames "$1" fuzz --runs=64
}
export -f blames judge
export cmapsim work programs

names=0
for program in "$programs"/*; do
  name=${program##*/}
  [[ $name != *.* && -x $program ]] || continue
  ((names++ % 6 == 0)) && echo "$name fuzz" || echo "$name"
done >"$work/names"
drawn 3 <"$work/names" | xargs -L1 -P "$(nproc)" bash -c 'judge "$@"' judge >"$work/blamed"
[[ ! -s $work/blamed ]] || fail 'correct programs are blamed' "$(<"$work/blamed")"
((names >= 40)) || fail 'correct programs' "there are only $names"

# The service dies of the program's last request, after the program has ended.
mkdir "$work/late"
for file in plan trial; do
  echo '{cmapsim: 1, transport: socket, steps: [], faults: [{fault: service.process.kill, nth: 1},
    {fault: host.signal, nth: 2, signal: SIGALRM, call: poll}]}' >"$work/late/$file.yaml"
done
search 0 'no finding' sweep --again="$work/late" -- $programs/check_members

# While the program is late, another client replaces the order that would end it.
echo '{cmapsim: 1, faults: [{fault: host.sem_getvalue.delay, nth: 5, delay: 3601s}],
  steps: [{op: set, by: peer, after: 61m, key: app.order, value: uint8:1}]}' >"$work/late/trial.yaml"
search 0 'no finding' sweep --again="$work/late" --plan=$programs/until_stop.yaml -- $programs/until_stop

finish
