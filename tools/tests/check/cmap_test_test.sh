#!/usr/bin/env bash
# Tests cmap_test, the conformance suite as a program of GoogleTest.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
unset XML_OUTPUT_FILE TEST_UNDECLARED_OUTPUTS_DIR TESTBRIDGE_TEST_ONLY

# suite STATUS FILTER OPTION...
suite() { ends "$1" tools/cmap_test --gtest_filter="$2" --gtest_output="xml:$work/result.xml" "${@:3}"; }
failed() { grep -B 1 '<failure' "$work/result.xml" | sed -n 's/.*<testcase name="\([^"]*\)".*/\1/p'; }
readonly one=simulated_shm.dispatch/ONE/one_pending

test_case 'filters and options select tests'
suite 0 '*ONE_NONBLOCKING*' --gtest_list_tests
prints $'live_socket.\n  dispatch/ONE_NONBLOCKING/'
suite 0 simulated_shm.dispatch/ONE/deleted_tracker
prints 'known departure from cmap_dispatch.one: '
suite 0 'simulated_*.dispatch/ONE/deleted_tracker'
[[ -z $(grep '^known departure' <<<"$out" | sort | uniq -d) ]] || fail "$last" 'a departure is printed twice'
suite 0 simulated_shm.enumerated/without_knet
prints 'nothing was judged'
suite 2 no.such.test
GTEST_TOTAL_SHARDS=2 GTEST_SHARD_INDEX=0 suite 2 no.such.test
suite 0 $one --transport=socket
prints 'this target is excluded by the options'
suite 2 $one --corosync="$work/absent"

test_case 'what was not judged gives 2, as in check'
suite 2 $one --library="$(gcc -print-file-name=libqb.so)"
prints 'not judged: '
says 'cmap_test: not judged: '
suite 2 '*_shm.dispatch/ONE/one_pending' --corosync=/bin/false
says 'not judged: '

test_case 'a wildcard must select a test that is not skipped, in whichever shard'
suite 2 'live_shm.*' --service=sim
says 'only tests that are skipped: this target is excluded by the options'
[[ ${out##*$'\n'} == 'live_shm: the whole target is skipped: '* ]] || fail "$last" "the last line: ${out##*$'\n'}"
for shard in 0 1 2; do
  export GTEST_TOTAL_SHARDS=3 GTEST_SHARD_INDEX=$shard
  suite 2 'simulated_*.enumerated/without_knet'
  says 'only tests that are skipped: nothing was judged'
  suite 0 "simulated_*.enumerated/without_knet:$one"
  suite 0 simulated_shm.enumerated/without_knet
  suite 2 "${one%g}[g]"
done
unset GTEST_TOTAL_SHARDS GTEST_SHARD_INDEX

test_case 'results that cannot be written give 2'
# Others go where GoogleTest would put them.
for place in xml:/dev/full json:/dev/full xml:/dev/null/result.xml html:result.html; do
  suite 2 $one --gtest_output=$place
done
echo --gtest_output=xml:/dev/full >"$work/flags"
suite 2 $one --gtest_flagfile="$work/flags"
XML_OUTPUT_FILE=/dev/full ends 2 tools/cmap_test --gtest_filter=$one
says '/dev/full: cannot be written'
ends 2 sh -c "tools/cmap_test --gtest_filter=$one >/dev/full"
for name in cmap_test cmap_test_1; do
  suite 0 $one --gtest_output="json:$work/new/"
  ends 0 jq --exit-status '.tests == 1' "$work/new/$name.json"
done

test_case 'a new directory for the results is writable under any umask'
ends 0 sh -c "umask 277; exec tools/cmap_test --gtest_filter=$one --gtest_output=xml:$work/own/result.xml"
[[ $(stat -c %a "$work/own") == 700 ]] || fail "$last" 'expected a directory with the mode 700'

test_case 'the output is the same for any number of jobs'
for jobs in 1 3; do
  suite 0 'simulated_*.dispatch/ONE/*pending' --jobs=$jobs --gtest_repeat=2 --gtest_shuffle --gtest_random_seed=5
  cut -d '(' -f 1 <<<"$out" >"$work/jobs-$jobs"
done
ends 0 diff "$work"/jobs-{1,3}

test_case 'RC_PARAMS sets the number of cases'
RC_PARAMS='max_success=7 noshrink=1' suite 0 $one
says 'noshrink=1 has no effect'
grep -qE 'cases(" value)?="7"' "$work/result.xml" || fail "$last" 'expected 7 cases'
RC_PARAMS=seed=x suite 2 $one

# plant STATEMENT: builds a library whose cmap_dispatch ends with it.
plant() {
  gcc -g -shared -fPIC -o "$work/planted.so" -x c - -Wl,--no-as-needed -lcmap <<END
#define _GNU_SOURCE
#include <corosync/cmap.h>
#include <dlfcn.h>
#include <semaphore.h>
#include <sys/stat.h>
static __typeof__(cmap_dispatch) *genuine;
__attribute__((constructor)) static void find(void) { genuine = dlsym(RTLD_NEXT, "cmap_dispatch"); }
cs_error_t cmap_dispatch(cmap_handle_t handle, cs_dispatch_flags_t mode) {
  cs_error_t result = genuine(handle, mode);
  $1;
  return result;
}
END
}

test_case 'one wrong code in one mode fails the test of that name, and none of another code or mode'
for mode in ONE ALL BLOCKING ONE_NONBLOCKING; do
  for code in CS_ERR_{TRY_AGAIN,INVALID_PARAM,ACCESS,LIBRARY,INTERRUPT,NOT_SUPPORTED,MESSAGE_ERROR,NO_MEMORY}; do
    [[ $code != CS_ERR_TRY_AGAIN || $mode == ONE_NONBLOCKING ]] || continue
    plant "if (mode == CS_DISPATCH_$mode && result == $code) result = CS_ERR_NO_SPACE"
    suite 1 'simulated_shm.*dispatch/*CS_ERR_*' --library="$work/planted.so"
    [[ $(failed | grep -vx "errors/cmap_dispatch/$code") == "dispatch/$mode/$code" ]] || fail "$mode, $code" "$(failed)"
  done
done

test_case 'a finding wins over a directory that has no library'
mkdir "$work/empty"
suite 2 $one --corosync-library-dir="$work/empty"
says 'there is no library in '
plant 'result = CS_ERR_NO_SPACE'
suite 1 $one --corosync-library-dir="$work/empty" --library="$work/planted.so"

test_case 'the output ends with the failure, also after --gtest_fail_fast'
for option in --gtest_fail_fast --jobs=2; do
  suite 1 'simulated_shm.dispatch/ONE/*pending' --library="$work/planted.so" $option
  [[ $(tail -n 3 <<<"$out") == *'replay: '* ]] || fail "$last" "the last lines: $(tail -n 3 <<<"$out")"
  [[ $out != *SKIPPED* && $out != *'compatible: no'* ]] || fail "$last" "$out"
done

test_case 'a difference in undocumented behaviour comes with the way to accept it'
plant 'umask(0117)'
suite 1 simulated_shm.enumerated/signal_in_wait --library="$work/planted.so"
prints 'compatible: no'

test_case 'a call that spins is a livelock in a long case too, so that the case can be shrunk'
plant 'sem_t s; sem_init(&s, 0, 0); while (mode == CS_DISPATCH_ALL) { sem_post(&s); sem_wait(&s); }'
RC_PARAMS=max_success=1 suite 1 simulated_shm.boundaries/values --library="$work/planted.so"
prints 'never returns: livelock'

test_case 'the results are well-formed, whatever bytes a library prints'
plant 'extern long write(); write(2, "ung\374ltig \357\277\276\n", 13); __builtin_trap()'
for format in xml json; do
  RC_PARAMS=max_success=1 suite 1 $one --library="$work/planted.so" --gtest_output="$format:$work/result.$format"
done
grep -qF 'ung\xfcltig' "$work/result.xml" || fail 'expected the output with escapes in the XML'
ends 0 python3 -c 'import json, sys, xml.dom.minidom as x; x.parse(sys.argv[1]); json.load(open(sys.argv[2]))' \
  "$work"/result.{xml,json}

test_case 'after SIGTERM, the XML has the failures so far'
rm "$work/result.xml"
terminate_after 'FAILED' tools/cmap_test --service=sim --library="$work/planted.so" \
  --gtest_filter='*dispatch*' --gtest_output="xml:$work/result.xml"
[[ -n $(failed) ]] || fail 'expected a failure in the XML'

test_case 'a failure has the call, the stack of a crash, the plan and a command that shows it again'
plant '*(volatile int *)8 = 0'
for target in simulated_socket live_shm; do
  RC_PARAMS='seed=5 max_success=1' suite 1 "$one:$target.dispatch/ONE/CS_ERR_LIBRARY" --library="$work/planted.so"
  prints 'found with seed 5'
  [[ $out != *SKIPPED* ]] || continue
  out=${out##*RUN}
  out=${out%%'[  FAILED  ]'*}
  prints 'cmap_dispatch(ONE) crashes with SIGSEGV'
  prints 'violates cmap_dispatch.'
  prints $'stack:\n  in cmap_dispatch at '
  prints '> - {op: dispatch'
  eval "call 1 $(sed -n 's/^replay: cmapsim //p' <<<"$out")"
  prints '= crash SIGSEGV'
done
finish
