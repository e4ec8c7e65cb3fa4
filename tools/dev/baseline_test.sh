#!/usr/bin/env bash
# Tests the program behind tools/dev/baseline: two runs give the same files, and it shows
# differences.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
# It looks for its worker where the command would, as in the copy that the script makes.
mkdir -p "$work/root/tools" && cp -L tools/dev/write_baseline "$work/root/tools/baseline" && ln -s "$PWD/sim" "$work/root/"
program=$work/root/tools/baseline
library=../system/lib/x86_64-linux-gnu/libcmap.so.4
wrong=fixtures/wrong/same_handle.so

if [[ ! -e $library ]]; then
  echo "skipped: no libcmap.so.4 is installed; install the package libcmap4"
  exit 0
fi

# write_results DIRECTORY LIBRARY: writes the results of two plans and a small check.
write_results() {
  mkdir -p "$work/$1"
  "$program" plans --library="$2" --output="$work/$1/plans.txt" fixtures/plans/scenarios/whole.yaml \
    fixtures/plans/sweep/death-leaves-an-empty-directory.yaml || fail "plans of $2"
  "$program" check --library="$2" --output="$work/$1/check.txt" --clause='cmap_initialize*' --seeds=2 \
    --cases=60 || fail "check of $2"
}
# compare STATUS BEFORE AFTER
compare() { expect "$1" '' tools/dev/baseline --compare "$work/$2" "$work/$3"; }

test_case 'two runs give the same files'
write_results first "$library"
write_results second "$library"
compare 0 first second
prints equal
for kind in api host seen sweep; do
  grep -q "	$kind	" "$work/first/plans.txt" || fail "plans: no line of kind $kind"
done
for kind in runs seen result; do
  grep -q "	$kind	" "$work/first/check.txt" || fail "check: no line of kind $kind"
done

test_case 'one observation is changed into a departure'
cp -r "$work/first" "$work/planted"
sed -i '0,/	seen	.*	conforms	pass	pass/s/	conforms	pass	/	departs	fail	/' "$work/planted/plans.txt"
compare 1 first planted
prints 'planted/plans.txt'
prints '	departs	fail	pass'
[[ $out != *check.txt* ]] || fail "$last" "$out"

test_case 'another library gives other results'
write_results wrong "$wrong"
compare 1 first wrong
grep -q '	cmap_initialize.handle_identifies	.*	departs	fail	' "$work/wrong/check.txt" ||
  fail "a library that is wrong departs from nothing"
prints 'wrong/check.txt'

test_case 'a directory without a baseline is refused'
mkdir "$work/empty"
compare 2 first empty
prints 'there is no baseline in it'

finish
