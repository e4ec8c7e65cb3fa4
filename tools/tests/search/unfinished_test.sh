#!/usr/bin/env bash
# A search that cannot finish prints what it has, and says so in its last line.
set -uo pipefail

# shellcheck source=tools/tests/cluster/cluster_testing.sh
source tools/tests/cluster/cluster_testing.sh
cd "$work" || exit
unset TEST_UNDECLARED_OUTPUTS_DIR

is_not_complete() {
  [[ ${out##*$'\n'} == *'not complete'* ]] || fail "$last" 'expected "not complete" in the last line' "$out"
}
# terminated FILE COMMAND ARGUMENT...: gets SIGTERM as soon as a file matches.
terminated() {
  local status=0 pid
  last=${*:2}
  "$cmapsim" "$2" --json=cut.json "${@:3}" >out 2>&1 &
  pid=$!
  until compgen -G "$1" >/dev/null || ! kill -0 $pid 2>/dev/null; do sleep 0.05; done
  kill -TERM $pid
  wait $pid || status=$?
  out=$(<out)
  ((status == 143)) || fail "$last" "exit status $status, expected 143" "$out"
  is_not_complete
  jq -e '.[0].trouble' cut.json >/dev/null || fail "$last" 'its JSON does not say so'
  rm -f cut.json
}

{
  printf '%s\n' 'totem {' 'version: 2' 'cluster_name: a' 'transport: udpu' '}' 'nodelist {'
  for node in 1 2 3 4 5 6; do printf '%s\n' 'node {' "name: n$node" "nodeid: $node" "ring0_addr: 10.0.0.$node" '}'; done
  echo '}'
} >corosync.conf
terminated 'cmapsim-findings/*/none.yaml' cluster --jobs=1 corosync.conf
prints 'what happened'
prints 'each row has run once' # the plan was there before the table had ended
terminated 'corpus/*.yaml' fuzz --corpus=corpus -- true

expect 2 'the time was over' "$cmapsim" check --service=sim --for=1ms
is_not_complete

# A directory in the place of a file is as good as a full disk.
printf '%s\n' 'cmapsim: 1' 'nodes: 1' 'talk: none' 'steps: [{run: echo no, prints: "yes"}]' >wrong.yaml
fuzz=(fuzz --cluster --clause='command.*' --runs=1 --shrink-runs=0 wrong.yaml)
call 1 "${fuzz[@]}"
# The search of another plan leaves that finding alone.
sed 's/echo no/echo other/' wrong.yaml >other.yaml
call 1 "${fuzz[@]/wrong.yaml/other.yaml}"
grep -q 'echo no' cmapsim-findings/cluster-*/*.yaml || fail "$last" 'it has replaced a finding'
for file in cmapsim-findings/cluster-*/*.trace; do rm "$file" && mkdir "$file"; done
call 1 "${fuzz[@]}"
prints 'its plan, which could not be written'
is_not_complete
call 2 sweep --junit=/dev/full --faults='host.open.*' -- corosync-cmapctl -g totem.version
says_last 'not complete'

finish
