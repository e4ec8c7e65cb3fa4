#!/usr/bin/env bash
# Tests what recipes/ci_job.sh asks of cmapsim, and its status. The cmapsim here only prints its
# arguments, and fails a check if the variable STATUS says so.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
job=$PWD/docs/recipes/ci_job.sh
cd "$work" || exit 2
mkdir -p archive/bin tree/exec library
# shellcheck disable=SC2016 # for the script
printf '#!/bin/sh\necho "$*"\n[ "$1" != check ] || exit "${STATUS:-0}"\n' >archive/bin/cmapsim
chmod +x archive/bin/cmapsim
tar --create --file=archive.tar archive

test_case 'a tree is checked as a daemon'
expect 0 'check --corosync=tree ' sh "$job" archive.tar tree
prints '--junit=cmapsim-results/check.xml'
[[ $out != *--service* ]] || fail "$last" 'expected the daemon to be checked' "$out"
test_case 'a directory with a library is checked as a library'
expect 0 'check --library=library ' sh "$job" archive.tar library
test_case 'after a failed check, the job goes on and fails'
STATUS=1 expect 1 '--output=cmapsim-results/report.html' sh "$job" archive.tar tree my-program
prints '-- my-program'
finish
