#!/usr/bin/env bash
# The shards of each search add up to the whole, and `report` names those that do not belong.
set -uo pipefail

# shellcheck source=tools/tests/cluster/cluster_testing.sh
source tools/tests/cluster/cluster_testing.sh
root=$PWD
cd "$work" || exit
# As outside of a test: findings go into the working directory.
unset TEST_UNDECLARED_OUTPUTS_DIR TEST_TMPDIR
mkdir bin
ln -s "$cmapsim" bin/cmapsim
PATH=$work/bin:$PATH

# adds_up STATUS JQ COMMAND ARGUMENT...: three shards, each in a directory that is gone afterwards.
adds_up() {
  local status=$1 facts=$2 shard
  call "$status" "$3" --json=whole.json "${@:4}"
  for shard in 1 2 3; do
    mkdir worker && cp -r given worker/
    (cd worker && "$cmapsim" "$3" --shard=$shard/3 --json=../$shard.json "${@:4}" >/dev/null 2>&1)
    rm -r worker
  done
  rm -rf cmapsim-findings
  call "$status" report --strict --format=json --output=merged.json 3.json 1.json 2.json
  same_files 'the shards differ from the whole' <(jq -S "$facts" whole.json) <(jq -S "$facts" merged.json)
  call 0 compare whole.json 2.json 3.json 1.json
  prints '0 newly failing, 0 fixed'
}
# replays STATUS JQ: the command that JQ selects in the merged result.
replays() { ends "$1" bash -c "$(jq -r "$2" merged.json)"; }
of_clusters='.[] | [.summary.outcome, .cases, .situations, .causes, [.ids[] | .id, .runs], [.rows[]? | .failure, .verdict, .runs, .outage]]'
of_sweeps='.[] | [.summary.outcome, .counts, [.findings[], .of_libraries[] | .id, .runs, .faults]]'

mkdir given
printf '%s\n' 'totem {' 'version: 2' 'cluster_name: a' 'transport: udpu' 'token: 1000' '}' 'quorum {' \
  'provider: corosync_votequorum' '}' 'nodelist {' 'node {' 'name: a' 'nodeid: 1' 'ring0_addr: 10.0.0.1' '}' \
  'node {' 'name: b' 'nodeid: 2' 'ring0_addr: 10.0.0.2' '}' '}' >given/corosync.conf
printf '%s\n' 'cmapsim: 1' 'configuration: corosync.conf' 'talk: none' \
  'steps: [{run: echo no, prints: "yes"}]' >given/wrong.yaml

test_case 'the shards of a failure table'
adds_up 0 "$of_clusters" cluster given/corosync.conf
replays 0 '.[0].rows[-1].replay'
rm -r cmapsim-findings
jq '.[0].rows[0].verdict = "down"' whole.json >worse.json
call 0 compare worse.json 1.json 2.json 3.json
prints '0 newly failing, 1 fixed'
ends 1 test -e cmapsim-findings

test_case 'the shards of a search of clusters'
fuzz=(fuzz --cluster --clause='command.*' --runs=3 --shrink-runs=0)
adds_up 1 "$of_clusters" "${fuzz[@]}" given/wrong.yaml
replays 1 '.[0].plans[0].replay'
call 0 report 1.json 2.json 3.json
prints '1 finding in 3 runs'
test_case 'missing, repeated and foreign shards are named'
call 0 report 1.json 3.json
prints 'not complete: shard 2 of 3 is missing'
call 2 report --strict 1.json 3.json
call 2 compare whole.json 1.json 3.json
prints 'shard 2 of 3 is missing'
call 0 compare 1.json 2.json 2.json 3.json whole.json
prints 'shard 2 of 3 is duplicated'
call 1 report --strict 1.json 2.json 3.json 2.json
says '1 finding in 3 runs; shard 2 of 3 is duplicated'
call 1 "${fuzz[@]}" --seed=2 --shard=2/3 --json=seed.json given/wrong.yaml
says 'found in run 2: '
prints '--shard=2/3'
call 2 report --strict 1.json seed.json 3.json
says 'seed.json is a shard of a different search: it was run as'
call 0 compare 2.json 2.json
prints 'only shard 2 is compared'
call 2 compare 2.json seed.json
call 2 compare 1.json seed.json 3.json whole.json
says 'seed.json is not a shard of the same search as 1.json'
call 1 "${fuzz[@]}" --shard=1/3 --json=dashes.json -- given/wrong.yaml
jq '.[0] |= (.causes = [] | .ids = [] | .plans = [] | .summary.status = 0)' 1.json >shorter.json
call 1 report --strict --format=json shorter.json dashes.json 2.json 3.json
prints '"cases": 3,'$'\n''        "of": 3'
call 2 compare shorter.json whole.json
prints 'the old search is not complete; 0 newly failing'
cp whole.json cluster.json
echo '# changed' >>given/corosync.conf
call 1 "${fuzz[@]}" --shard=2/3 --json=file.json given/wrong.yaml
call 2 report --strict 1.json file.json 3.json
says 'file.json is a shard of a different search: its configuration differs'
echo 'echo no' >given/step.sh
printf '%s\n' 'cmapsim: 1' 'configuration: corosync.conf' 'talk: none' \
  'steps: [{run: sh given/step.sh}]' >given/script.yaml
for shard in 1 2; do
  call 0 cluster --runs=2 --shard=$shard/2 --json=$shard.json given/script.yaml
  echo '# changed' >>given/step.sh
done
call 2 report --strict 1.json 2.json
says '2.json is a shard of a different search'
call 2 cluster --runs=2 --json=/dev/full given/script.yaml

test_case 'the shards of sweeps'
# An id names the first fault of all shards, so the whole may know a finding that a shard does not.
program=(--faults='service.*' -- corosync-cmapctl -g totem.version)
adds_up 1 "$of_sweeps" sweep "${program[@]}"
replays 0 '.[0].findings[0].again'
for shard in 1 2 3; do call 2 compare whole.json $shard.json; done
call 0 compare whole.json 1.json cluster.json 2.json 3.json
prints 'cluster: only in the new file'
call 2 compare cluster.json whole.json 1.json cluster.json 3.json
prints 'shard 2 of 3 is missing'
jq -r '"known: [{finding: \(.[0].findings[0].id), reason: seen}]"' whole.json >given/known.yaml
adds_up 0 "$of_sweeps" sweep --expectations=given/known.yaml "${program[@]}"
# A watcher gets further trials.
adds_up 1 "$of_sweeps" sweep --faults='service.reply.*' -- "$root/fixtures/programs/wrong/tracks_twice_wrong"
adds_up 0 "$of_sweeps" sweep --scenario=ONE/one-pending --documented-only
test_case 'the shards of a check'
check=(check --service=sim --transport=shm --cases=300 --clause='cmap_dec.*' --shrink-seconds=0
  --library="$root/fixtures/wrong/dec_does_nothing.so")
adds_up 1 '.[] | [.results[] | select(.verdict == "fail") | .clause] | unique' "${check[@]}"
replays 1 '[.[0].plans[] | select(.plan | contains("merged"))][0].replay'
jq '.[0].situations = []' 1.json >clean.json
call 1 "${check[@]}" --shard=1/3 --baseline=clean.json
call 2 "${check[@]}" --baseline=clean.json

test_case 'the shards of fuzz'
for shard in 1 2; do call 0 fuzz --runs=9 --shard=$shard/2 --json=$shard.json --corpus=corpus -- true; done
call 0 report --strict --format=json 1.json 2.json
prints '"runs": 9'

test_case 'GNU parallel, with this machine as its worker'
# The first try loses a shard.
cat >bin/worker <<END
#!/bin/sh
echo "\$2" >>'$work/begun'
[ "\$2" != --shard=2/2 ] || [ -e '$work/is-back' ] || exit 255
exec cmapsim "\$@"
END
chmod +x bin/worker
spread() {
  HOME=$work ends "$1" bash "$root/docs/recipes/spread.sh" -n 2 -c worker \
    -f given/corosync.conf : "${fuzz[@]}" given/wrong.yaml
}
spread 2
says 'shard 2 of 2 is missing'
rm begun
touch is-back
spread 1
says_last '1 finding in 3 runs'
[[ $(<begun) == --shard=2/2 ]] || fail "$last" 'a finished shard has run again'
spread 1
(($(wc -l <begun) == 3)) || fail "$last" 'a finished search has not begun anew'
# The directory of a report goes along.
HOME=$work ends 0 bash "$root/docs/recipes/spread.sh" -n 1 : cluster --runs=1 given
ln -s corosync.conf given/cib.xml
HOME=$work ends 2 bash "$root/docs/recipes/spread.sh" -n 1 : cluster --runs=1 given
grep -q 'is a link' cmapsim-shards-*/1.log || fail "$last" 'the worker has not seen the link'

finish
