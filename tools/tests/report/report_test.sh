#!/usr/bin/env bash
# Tests `cmapsim report`: its three formats, the page in a browser, and wrong input.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
page=$PWD/conformance/report/page
library=$PWD/fixtures/wrong/callback_twice.so
stored=$PWD/fixtures/stored
cd "$TEST_TMPDIR" || exit 1

check() {
  "$cmapsim" check --service=sim --transport=shm --cases=100 --shrink-seconds=2 --format=json "$@" >log 2>&1
  local status=$?
  ((status < 2)) || fail "check $*: status $status" "$(tail -n 3 log)"
}
check --output=good.json
check --output=bad.json --library="$library"

report() { "$cmapsim" report "$@" || fail "report $*: status $?"; }

test_case 'the page'
report good.json bad.json --output=report.html
report good.json --output=one.html
"$cmapsim" sweep --faults='service.connection.*' --json=sweep.json -- corosync-cmapctl totem. >log 2>&1
report sweep.json "$stored/program-result.json" --output=programs.html
[[ $(report sweep.json --format=markdown) == *'- [ ] wrong answer in corosync-cmapctl: '* ]] || fail 'a checklist of a sweep'
if command -v "${CHROMIUM:-chromium-headless-shell}" >/dev/null; then
  # The reader of a page has none of these files.
  rm -r "${TEST_UNDECLARED_OUTPUTS_DIR:-.}/cmapsim-findings"
  PATH=${cmapsim%/*}:$PATH REPORT=$PWD/report.html ONE_TARGET=$PWD/one.html PROGRAMS=$PWD/programs.html \
    node --test "$page/browser_test.mjs" >browser 2>&1 || fail 'the page in a browser' "$(<browser)"
  grep -h 'ready after' browser
else
  echo 'SKIPPED the page in a browser: there is no chromium-headless-shell; run tools/setup browser'
fi
# The example of a cause has the words of the plan that is shown.
jq -e '.[0] | .causes[0] as $cause | (.plans[] | select(.clauses | index($cause.clause))) as $shown
  | $shown.plan == $cause.plan and ($shown.text | capture("# detail: (?<d>.*)").d as $d | $cause.detail | endswith($d))' \
  bad.json >/dev/null || fail 'the words of a cause are not those of the plan that is shown'
! grep -qE '(src|href)="?https?:' report.html || fail 'the page asks the network'
jq '.[0].results[0].detail = "</script>"' good.json >markup.json
report markup.json --output=markup.html
(($(grep -o '</script>' markup.html | wc -l) == 2)) || fail 'a text of the results is markup'
five=(good.json good.json bad.json bad.json good.json)
size=$(report "${five[@]}" | wc -c)
((size < 3000000)) || fail "a report of five targets has $size bytes"
echo "five targets: $size bytes"

test_case 'a checklist, whose length is limited'
jq '.[0].causes |= [range(500) as $i | .[0] + {clause: "c\($i)"}]' bad.json >many.json
for results in good.json bad.json many.json; do
  report "$results" --format=markdown >list.md
  (($(wc -l <list.md) <= 60)) || fail "$results: a checklist of $(wc -l <list.md) lines"
done
(($(wc -l <list.md) == 60)) || fail "a long checklist has $(wc -l <list.md) lines, and space for 60"
# shellcheck disable=SC2016 # Markdown's, not the shell's
grep -qF -- '- [ ] `c0`' list.md || fail 'no cause in the checklist' "$(<list.md)"
grep -q '^- and [0-9]* more$' list.md || fail 'the checklist does not say what it left out'
jq '.[0].summary.outcome = "words " * 50' good.json >long.json
report long.json --format=markdown | grep -q 'words words \.\.\.$' || fail 'a long text ends within a word'

report good.json --format=markdown | grep -q '^- \[x\] .*cmap_dispatch.one.*fails to look up the tracker' ||
  fail 'the checklist does not say what departs'

test_case 'JUnit XML from saved results'
report bad.json --format=junit | grep -q '<failure ' || fail 'the XML has no failure'

test_case 'traces for Perfetto: each slice that begins also ends, and time goes on'
jq '.[0] |= (.plans[].trace |= .[:3] | .traces[].trace |= .[:3])' bad.json >short.json
for results in bad.json short.json; do
  report "$results" --format=perfetto >trace.json
  jq -e '[.traceEvents[] | select(.ph != "M")] | group_by(.pid) | length > 3 and all(.[];
    (map(select(.ph == "B")) | length) == (map(select(.ph == "E")) | length) and map(.ts) == (map(.ts) | unique))' \
    trace.json >/dev/null || fail "the trace of $results for Perfetto"
done

test_case 'wrong input: a message of one line, status 2, and no file'
refuses() {
  call 2 report --output=refused.html "${@:2}"
  says "$1"
  prints_just ''
  [[ ! -e refused.html && $err != *$'\n'* ]] || fail "$last" 'expected one line and no file' "$err"
}
echo 'no json' >text.json
echo '[]' >empty.json
jq '.[0].traces = []' good.json >silent.json
jq '.[0].format = 2' good.json >later.json
jq 'del(.[0].format)' good.json >earlier.json
jq '.[0] | .results = [] | .situations = [] | .traces = [] | .plans = [] | [range(33) as $i | .]' good.json >wide.json
refuses 'none.json: No such file' none.json
refuses 'text.json:1: invalid JSON' good.json text.json
refuses 'empty.json: contains no results' empty.json
refuses 'later.json: written by a newer version of cmapsim' later.json
refuses 'earlier.json: written by an older version of cmapsim' earlier.json
refuses '33 targets' wide.json
refuses 'contain no trace' --format=perfetto silent.json
refuses 'is longer than' /dev/zero

test_case 'the page is not printed on a terminal'
script --quiet --return --command "stty cols 80 && '$cmapsim' report good.json" typescript >out </dev/null
status=$?
[[ $status == 2 && $(wc -l <out) == 1 && $(<out) == *--output=report.html* ]] || fail "a page on a terminal: status $status" "$(head -c 300 out)"

test_case 'an output that cannot be written, or is an input'
cp good.json kept.json
ln -s kept.json link.json
for output in kept.json ./link.json /none/report.html .; do
  call 2 report kept.json --output="$output"
  says "--output=$output: "
  [[ $err != *$'\n'* ]] || fail "$last" 'expected one line' "$err"
done
cmp -s good.json kept.json || fail 'an input was written over'

finish
