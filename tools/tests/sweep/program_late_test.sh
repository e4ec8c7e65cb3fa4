#!/usr/bin/env bash
# Tests that a correct program is not blamed for what happens after its end.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
programs=fixtures/programs/right

test_case "the service dies of the program's last request, after the program has ended"
mkdir "$work/late"
for file in plan trial; do
  echo '{cmapsim: 1, transport: socket, steps: [], faults: [{fault: service.process.kill, nth: 1},
    {fault: host.signal, nth: 2, signal: SIGALRM, call: poll}]}' >"$work/late/$file.yaml"
done
search 0 'no finding' sweep --again="$work/late" -- $programs/check_members

finish
