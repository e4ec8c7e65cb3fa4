#!/usr/bin/env bash
# Tests the program behind cmap_conformance_test with the environment that Bazel gives a test:
# seeds, shards, the filter, the time limit, and the places for results.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
program=$PWD/tools/conformance_test
wrong=$PWD/fixtures/wrong/same_handle.so
corosync=$TEST_SRCDIR/system/sbin/corosync
# The inner test must not see this test's own environment.
mapfile -t own < <(env | sed -n 's/^\(TEST[A-Z_]*\|XML_OUTPUT_FILE\|GTEST[A-Z_]*\)=.*/\1/p')
export -n "${own[@]}"

# in_bazel STATUS [NAME=VALUE...] [OPTION...]: in a directory of its own, $dir.
in_bazel() {
  local expected=$1
  shift
  dir=$(mktemp -d "$work/XXXXXX")
  mkdir -p "$dir/outputs" "$dir/tmp"
  local variables=(XML_OUTPUT_FILE="$dir/test.xml" TEST_UNDECLARED_OUTPUTS_DIR="$dir/outputs" TEST_TMPDIR="$dir/tmp"
    TEST_INFRASTRUCTURE_FAILURE_FILE="$dir/machine")
  while [[ ${1:-} == [A-Z]*=* ]]; do
    variables+=("$1")
    shift
  done
  ends "$expected" env "${variables[@]}" "$program" --transport=shm "$@"
}
xml_has() { grep -q -- "$1" "$dir/test.xml" || fail "expected in the XML: $1"; }
cases_run() { sed -n 's/.*"cases" value="\([0-9]*\)".*/\1/p' "$dir/test.xml"; }

test_case 'wrong variables and options are refused'
in_bazel 2 TEST_RANDOM_SEED=-1
says 'TEST_RANDOM_SEED=-1'
in_bazel 2 TESTBRIDGE_TEST_ONLY=cmap_dispatch.on
says 'did you mean "cmap_dispatch.one"'
in_bazel 2 --bogus
in_bazel 2 --library="$work/none.so"
says 'none.so: No such file'
[[ ! -e $dir/test.xml ]] || fail 'there is XML although nothing was tested'

needs_libcmap

test_case "--test_arg comes behind the rule's attributes, and overrides them"
in_bazel 0 --cases=9000 --transport=socket --cases=60
[[ $(cases_run) == 60 ]] || fail "$last" "$(cases_run) cases, expected 60"
xml_has 'classname="libcmap.simulated.socket"'

test_case 'the filter chooses clauses, and the XML has one case for each'
in_bazel 0 TESTBRIDGE_TEST_ONLY='cmap_initialize.*' --cases=60
xml_has '<testcase classname="libcmap.simulated.shm" name="cmap_initialize.several"/>'
! grep -q 'name="cmap_get' "$dir/test.xml" || fail 'clauses that the filter leaves out'
[[ $(grep -c 'name="cmap_initialize.several"' "$dir/test.xml") == 1 ]] || fail 'a clause has several cases'
[[ -s $dir/outputs/result.json ]] || fail 'no result.json'
grep -q '"id":"cmap_initialize.several"' "$dir/outputs/report.html" || fail 'no report.html, or none of this check'
grep -Eq 'libcmap, simulated, shm: (conforms|no difference) in ' "$work/out" || fail 'no table in the log'

test_case 'a daemon runs only if it is named'
! grep -q 'libcmap, live' "$work/out" || fail 'a daemon ran, although none is named'
in_bazel 2 --corosync=/bin/false --clause=cmap_initialize.several --cases=5
says 'libcmap, live, shm'

test_case 'a shard runs its share of the cases'
# The status file tells Bazel that the test supports shards.
in_bazel 0 TEST_TOTAL_SHARDS=3 TEST_SHARD_INDEX=0 TEST_SHARD_STATUS_FILE="$work/status" --cases=1000
[[ -e $work/status ]] || fail 'the status file was not touched'
[[ $(cases_run) == 334 ]] || fail "$last" "$(cases_run) cases, expected 334"

test_case 'a failure has its evidence in the XML and in the outputs'
# For a failure, the XML has the evidence, and the outputs have plan and trace. bazel_variables_test
# shows that shrinking keeps to Bazel's time limit; here a clock would decide.
in_bazel 1 TEST_TIMEOUT=8 --library="$wrong" --cases=300 --shrink-seconds=1000
says 'finding: cmap_initialize.handle_identifies: '
xml_has '<failure message="[^"]*" type="documented: fail">property: '
plan=$(sed -n 's/^plan: \(.*\.cmap_initialize\.handle_identifies\.yaml\)$/\1/p' <<<"$err")
[[ -s $plan && $plan == "$dir"/outputs/* ]] || fail 'no plan in the outputs'
[[ -s ${plan%.yaml}.trace ]] || fail 'no trace beside the plan'
says "replay: cmapsim replay --library=$wrong "
xml_has "plan: $dir/outputs/cmapsim-findings/"

xml_has '<property name="cause" value="cmap_initialize.handle_identifies'
[[ ! -e $dir/machine ]] || fail 'the machine is blamed for what the library does'

test_case 'at the timeout, a rule writes its XML and its reports'
rule=(tools/for_user.sh cached t.runfiles cmapsim tools/conformance_test --transport=shm)
mkdir "$work/timeout"
XML_OUTPUT_FILE=$work/timeout/test.xml TEST_UNDECLARED_OUTPUTS_DIR=$work/timeout terminate_after '^finding:' \
  "${rule[@]}" --library=fixtures/wrong/same_handle.so --cases=100000000
prints 'does not conform'
grep -q '<failure' "$work/timeout/test.xml" || fail "$last" 'expected a failure in the XML'
[[ -s $work/timeout/report.html ]] || fail "$last" 'expected report.html'

test_case 'a rule whose result is cached refuses an absolute path'
for word in --library=/opt/a.so /opt/a.yaml -f/etc/a.conf '--driver=python3 /opt/a.py' --env=A=b:/opt; do
  expect 2 'add tags = ["external"]' "${rule[@]}" "$word"
done
ends 0 tools/for_user.sh cached t.runfiles cmapsim true a/b ../a //a:b --url=http://a/b
ends 0 tools/for_user.sh external t.runfiles cmapsim true /opt/a.yaml

test_case 'if the machine causes a problem, the library does not fail, and Bazel gets a message'
blames_the_machine() { # TEXT
  [[ $(<"$dir/machine") == machine*"$1"* ]] || fail "Bazel is not told of the machine: $1"
}
(ulimit -s 64 && in_bazel 2 --cases=60 && blames_the_machine 'limit on the stack'; finish) ||
  failures=$((failures + 1))
in_bazel 2 XML_OUTPUT_FILE=/dev/full TESTBRIDGE_TEST_ONLY='cmap_set.*' --cases=30
blames_the_machine 'No space left on device'
if [[ -x $corosync ]]; then
  # This library leaves a file beside itself, so the test uses a copy.
  cp -L fixtures/wrong/unsteady/late_once.so "$work/"
  in_bazel 2 --service=corosync --real-time --library="$work/late_once.so" --clause=cmap_dispatch.all --cases=60
  blames_the_machine 'cmap_dispatch.all is flaky'
fi

finish
