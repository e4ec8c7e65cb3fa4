#!/usr/bin/env bash
# A search that cannot finish prints what it has, and says so in its last line.
# shellcheck disable=SC2016 # a command is for another shell
set -uo pipefail

# shellcheck source=tools/tests/cluster/cluster_testing.sh
source tools/tests/cluster/cluster_testing.sh
wrong=$PWD/fixtures/wrong/dec_does_nothing.so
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

test_case 'a search that gets SIGTERM'
{
  printf '%s\n' 'totem {' 'version: 2' 'cluster_name: a' 'transport: udpu' '}' 'nodelist {'
  for node in 1 2 3 4 5 6; do printf '%s\n' 'node {' "name: n$node" "nodeid: $node" "ring0_addr: 10.0.0.$node" '}'; done
  echo '}'
} >corosync.conf
terminated 'cmapsim-findings/*/none.yaml' cluster --jobs=1 corosync.conf
prints 'what happened'
prints 'each row was run only once' # the plan was there before the table had ended
terminated 'corpus/*.yaml' fuzz --corpus=corpus -- true

test_case 'a check whose time is over'
expect 2 'the time limit expired' "$cmapsim" check --service=sim --for=1ms
is_not_complete

test_case 'findings and results that cannot be written'
# A directory in the place of a file is as good as a full disk.
printf '%s\n' 'cmapsim: 1' 'nodes: 1' 'talk: none' 'steps: [{run: echo no, prints: "yes"}]' >wrong.yaml
fuzz=(fuzz --cluster --clause='command.*' --runs=1 --shrink-runs=0 wrong.yaml)
call 1 "${fuzz[@]}"
# The search of another plan leaves that finding alone.
sed 's/echo no/echo other/' wrong.yaml >other.yaml
call 1 "${fuzz[@]/wrong.yaml/other.yaml}"
grep -q 'echo no' cmapsim-findings/cluster-*/*.yaml || fail "$last" 'it has replaced a finding'
for file in cmapsim-findings/cluster-*/*.trace; do rm "$file" && mkdir "$file"; done
call 2 "${fuzz[@]}"
prints 'the plan could not be saved'
is_not_complete
call 2 sweep --junit=/dev/full --faults='host.open.*' -- corosync-cmapctl -g totem.version
says_last 'not complete'
ends 2 sh -c '"$0" --help >/dev/full' "$cmapsim"

test_case 'a search that fails leaves no earlier results, but its inputs'
check=(check --service=sim --transport=shm --cases=10 --clause=cmap_dec.decreases --shrink-seconds=0)
call 0 "${check[@]}" --json=green.json --junit=green.xml
for failing in 'sweep -- false' 'check --no-such-option' 'fuzz --runs=x' 'cluster none.yaml' \
  'sweep --transport=both -- true' 'check --library=none.so'; do
  cp green.json old.json && cp green.xml old.xml
  read -ra words <<<"$failing"
  call 2 "${words[0]}" --json=old.json --junit old.xml "${words[@]:1}"
  if [[ -e old.json ]] || cmp -s old.xml green.xml; then fail "$last" 'old results stay'; fi
done
call 0 report --output=old.html green.json
call 2 report --output=old.html old.json
[[ ! -e old.html ]] || fail "$last" 'the old page stays'
call 0 sweep --json=green.json --help
call 2 "${check[@]}" --baseline=./green.json --json=green.json
call 2 report --output=green.json green.json
call 2 cluster --junit=corosync.conf none.yaml
call 2 report --output green.json
echo '{cmapsim: 1, nodes: 1}' >flow.yaml
call 2 cluster --trace flow.yaml
call 2 cluster --json flow.yaml
[[ -s green.json && -s corosync.conf && -s flow.yaml ]] || fail "$last" 'an input is gone'

test_case 'only a file that cmapsim has written counts as an old result'
while IFS='|' read -r command text; do
  read -ra words <<<"$command"
  echo "$text" >mine
  call 2 "${words[@]}" mine --no-such
  [[ -s mine ]] || fail "$last" "has deleted $text"
done <<'END'
sweep --json|[{"name":"alpha"}]
sweep --json|[{"format":"csv"}]
sweep --json|[{"identity":"ann"}]
check --format=json --output|[{"format":1,"name":"alpha"}]
check --junit|<?xml version="1.0"?><testsuites name="AllTests"></testsuites>
report --output|<!doctype html><title>cmapsim at our site</title>
report --format=markdown --output|# cmapsim: my notes
cluster --trace|cmapsim: traces to read
END
removes() { # ARGUMENT...: the last one takes the file `old`
  [[ -s old ]] || fail "$last" 'has written no result'
  call 2 "$@" old --no-such
  [[ ! -e old ]] || fail "$last" 'the old result stays'
}
call 0 report --format=markdown --output=old green.json
removes report --format=markdown --output
call 0 sweep --faults='host.open.*' --json=old -- corosync-cmapctl -g totem.version
removes sweep --json
call 0 cluster --json=old --trace=one.trace flow.yaml
removes cluster --json
call 0 report --output=old one.trace
removes report --output
cp one.trace old
removes cluster --trace

test_case 'a check keeps the findings of another one, and replaces its own'
check+=(--findings=checks "--library=$wrong")
call 1 "${check[@]}"
first=$(echo checks/*)
cp -r "$first" first
for _ in 1 2; do call 1 "${check[@]/shm/socket}"; done
diff -r first "$first" || fail "$last" 'it has changed the findings of another check'
[[ $(echo checks/*) =~ ^$first\ $first-[0-9a-f]{8}$ ]] || fail "$last" 'expected two directories' checks/*
call 2 "${check[@]}" --json=/dev/full

finish
