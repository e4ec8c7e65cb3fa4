#!/usr/bin/env bash
# Opens files that earlier versions wrote (fixtures/stored) with the commands of today. Users keep
# such files, so a file that is refused here breaks a promise: mend the reader and not the file.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
stored=$PWD/fixtures/stored
cd "${TEST_TMPDIR:?}" || exit 2

# opens STATUS LAST ARGUMENT...: the command ends with this status, and its last line fits.
opens() {
  call "$1" "${@:3}"
  # shellcheck disable=SC2053 # it is a glob
  [[ $(tail -n 1 out) == $2 ]] || fail "$last" "the last line is not $2" "$(tail -n 5 out err)"
}

test_case 'a finding of check, its results, and expectations'
opens 0 'digest *' replay --expect=finished "$stored/finding.yaml"
opens 0 '' shrink "$stored/finding.yaml"
opens 0 '0 newly failing, *' compare "$stored/result.json" "$stored/result.json"
opens 0 '' report "$stored/result.json" --output=report.html
opens 0 '*' report --format=markdown "$stored/result.json"
few=(--service=sim --transport=shm --cases=20)
opens 0 '0 newly failing, *' check "${few[@]}" --clause=cmap_dispatch.all --baseline="$stored/result.json"
opens 0 'conforms in what was asked: *' check "${few[@]}" --clause=cmap_initialize.several \
  --expectations="$stored/expectations.yaml"
opens 0 'conforms in what was asked: *' check "${few[@]}" --clause=cmap_initialize.several \
  --expectations="$stored/expectations-with-sentences.yaml"

test_case 'known findings of plans'
printf 'cmapsim: 1\nsteps: [{op: initialize}, {op: get, key: a, buffer: 8}, {op: finalize}]\n' >get.yaml
opens 0 'no finding' sweep --transport=shm --documented-only --expectations="$stored/known-findings.yaml" get.yaml

test_case 'findings, expectations and a corpus of programs'
list=(-- corosync-cmapctl -b totem.)
closed='--faults=service.connection.close'
# Beside the stored finding, it ends with 0 after an error message.
opens 1 '2 findings' sweep "$closed" "${list[@]}"
opens 1 '1 finding' sweep "$closed" --baseline="$stored/findings" "${list[@]}"
prints 'known: 1 finding'
opens 1 '1 finding' sweep --again="$stored/findings" "${list[@]}"
opens 0 'no finding' sweep "$closed" --expectations="$stored/program-expectations.yaml" \
  -- corosync-cmapctl -g totem.version
cp -r --no-preserve=mode "$stored/corpus" corpus
opens 0 'no finding' fuzz --runs=20 --corpus=corpus --expect-output='^totem.version|CS_ERR' \
  -- corosync-cmapctl -g totem.version

test_case 'clusters: a plan with every field, its trace, the results of a search and their finding'
cluster=$stored/cluster
call 0 cluster "$cluster/plan.yaml"
for line in 'beta | beta is up' 'app.size (u32) = 7' 'gamma not quorate: gamma' 'gamma corosync exits' \
  '* cut: arbiter, from: [alpha, beta], ring: 0' 'alpha | Quorate:'; do
  prints "$line"
done
call 0 report "$cluster/run.trace"
for line in arbiter 'cut: gamma' 'stop: gamma' 'class="quorate"' 'class="alone"'; do prints "$line"; done
call 0 report --format=json "$cluster/result.json"
prints '"ids": [],'
call 0 report "$cluster/result.json"
for line in 'group.leave, corosync 3.1.7' 'which is not in the group' '<svg'; do prints "$line"; done
opens 0 '0 newly failing, *' compare "$cluster/result.json" "$cluster/result.json"
if [[ $(corosync -v) == *"'3.1.7'"* ]]; then
  call 1 cluster "$cluster/finding.yaml"
  prints '! group.leave:'
  again=(check --cluster --cases=1 --shrink-runs=0 --clause=group.leave)
  opens 0 'nothing new found in 1 run; 1 known defect occurred; *' "${again[@]}"
  call 0 "${again[@]}" --baseline="$cluster/result.json"
  says '0 newly failing, '
else
  echo 'SKIPPED the stored finding of a cluster: it needs corosync 3.1.7'
fi

test_case 'traces with pacemaker, of a plan and of a table; cluster_stored_test runs the plans'
call 0 report "$stored/pacemaker/run.trace"
for line in 'slow: vip, operation: start, by: 2s' 'down, 1.000000 to 6.169387 s' 'beta fences alpha' \
  'is the DC, 22.282707 to 64.584000 s'; do
  prints "$line"
done
call 0 report "$stored/table/alpha-dies.trace"
for line in 'kill: alpha' 'beta fences alpha' 'on beta'; do prints "$line"; done
call 0 report "$stored/table/beta-is-cut-off.trace"
for line in 'class="split"' 'off: fenced by alpha' 'off: fenced by beta' fencing.all-off/race; do
  prints "$line"
done

test_case 'the shards of a table'
opens 0 '' report --strict --format=json --output=table.json "$stored"/table/shard-{2,1}.json
says 'nothing found in 20 failures'
call 0 report table.json
for line in 'alpha is cut off for 10 s' 'corosync is killed on beta' '<svg'; do prints "$line"; done
opens 0 '0 newly failing, *' compare table.json table.json

test_case 'results of check --cluster, with their ids'
checked=$stored/gate/result.json
call 0 report "$checked"
for id in daemon.spin/client-waits group.ghost/ended group.leave group.same/fragments; do
  prints "$id, corosync 3.1.7"
done
opens 0 '0 newly failing, *' compare "$checked" "$checked"
opens 0 '0 newly failing, *' compare "$checked" "$cluster/result.json"

finish
