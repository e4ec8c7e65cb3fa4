#!/usr/bin/env bash
# Tests `cmapsim check --service-command` with a correct service, the same service with planted
# defects, and commands that start no service.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
server=$PWD/fixtures/services/cmap_server.py
plans=fixtures/plans/expectations

check() { expect "$1" '' "$cmapsim" check --shrink-seconds=0 --findings="$work/findings" "${@:2}"; }

test_case 'no service'
check 2 --service-command=no-such-program
prints '--service-command=no-such-program: the service ended with exit status 127'
prints 'no-such-program: not found'
check 2 --service-command='echo the last words'
prints 'the service ended with exit status 0'
prints 'the last words'
check 2 --service-command="$server" --service=sim
prints '--service-command cannot be used with --service=sim'
check 2 --service-command="$server" --transport=shm
prints 'does not support the transport "shm"'

test_case 'the correct service'
check 0 --service-command="$server" --cases=100
prints 'service             1.0 '
prints 'not offered by the service: the statistics'
prints 'service, shm: skipped: the service does not support this transport'
[[ $out != *' fail,'* ]] || fail "$last" 'a clause fails' "$out"

test_case 'no page says that an event comes before the reply'
check 0 --service-command="$server --late-events" --cases=60 --clause='cmap_dispatch.all*'

test_case 'the service can be stopped and killed, also if a shell waits for it'
for command in "$server" "$server; true"; do
  call 0 replay --service-command="$command" --expect=stall "$plans/stopped-service.yaml"
  call 0 replay --service-command="$command" --expect=finished "$plans/waiting-when-service-died.yaml"
done

test_case 'finished means that the service lived, too'
cat >"$work/delete.yaml" <<'END'
cmapsim: 1
steps: [{op: initialize}, {op: delete, key: test.a}]
END
call 0 replay --service-command="$server" --expect=finished "$work/delete.yaml"
says 'has no effect, because the service supports only `transport: socket'
call 1 replay --service-command="$server --defect=ends-at-delete" --expect=finished "$work/delete.yaml"
says 'expected the ending "finished", got "finished service-ended exit status 3"'
call 1 shrink --service-command="$server --defect=ends-at-delete" --seconds=0 "$work/delete.yaml"
says 'service-ended exit status 3'

test_case 'planted defects: the first cause must be the clause that defects.py names'
while read -r defect clause; do
  check 1 --service-command="$server --defect=$defect" --cases=60 --clause="${clause%%.*}.*" \
    --format=json --output="$work/result.json"
  first=$(jq -r '.[0].causes[0].clause' "$work/result.json")
  [[ $first == "$clause" ]] || fail "$defect" "expected first: $clause" "got: $first"
done <<'END'
deletes-nothing cmap_delete.not_exist
old-is-new cmap_track_add.callback.old_value
key-left-out cmap_iter_next.next
END

finish
