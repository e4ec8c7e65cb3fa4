#!/usr/bin/env bash
# If a test's body ends in a wrong way, that test fails and shows its trace. The other tests still
# run.
set -uo pipefail
# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
program=testing/bad_bodies
log=$TEST_TMPDIR/log
export CMAPSIM_TRACE=$TEST_TMPDIR/traces
export RC_PARAMS='seed=1 max_success=3' CMAPSIM_CPU_LIMIT=2s
mkdir -p "$CMAPSIM_TRACE"
# The cases of the program fail on purpose: they are not this test's cases.
unset XML_OUTPUT_FILE

test_case 'each bad body fails its own test'
"$program" >"$log" 2>&1
status=$?
((status == 1)) || fail "exit status $status, expected 1"

# Prints GoogleTest's output about one test.
said_of() { sed -n "/^\[ RUN      \] Bad\.$1\$/,/^\[  .*\] Bad\.$1 /p" "$log"; }
says() { # TEST RESULT TEXT...
  local last=$1 said text
  said=$(said_of "$1")
  [[ $said == *"[  $2 ] Bad.$1 "* ]] || fail "$1: expected $2" "$said"
  for text in "${@:3}"; do must_have 'in its output' "$said" "$text"; done
}
line_of() { grep -n "$1" testing/tests/bad_bodies.cc | head -n 1 | cut -d: -f1; }

says Expects 'FAILED ' "bad_bodies.cc:$(line_of 'EXPECT_EQ(1, 2)'): Failure" first \
  "bad_bodies.cc:$(line_of 'EXPECT_EQ(3, 4)'): Failure" second 'The end of the trace:' '= finished'
says Asserts 'FAILED ' "bad_bodies.cc:$(line_of 'ASSERT_TRUE(false)'): Failure"
says Skips 'SKIPPED' 'no reason'
says Exits 'FAILED ' 'exited instead of returning' '= exit 0'
says ExitsAtOnce 'FAILED ' '= exit 3'
says Crashes 'FAILED ' 'crash SIGSEGV' 'bad_bodies.cc:' '= crash SIGSEGV'
says Aborts 'FAILED ' '= crash SIGABRT'
says Throws 'FAILED ' 'threw an exception: thrown'
says Forks 'FAILED ' 'did not wait for it to exit'
says ForksAndWaits 'FAILED ' 'forked by the test returned'
says LeavesAChild 'FAILED ' 'did not wait for it to exit'
says LeavesADaemon 'FAILED ' 'did not wait for it to exit'
says WaitsForAScript 'FAILED ' '= deadlock SIGSTOP'
says WaitsForAStoppedService 'FAILED ' 'kept waiting' '= stall sem_timedwait'
says ReplacesItself 'FAILED ' 'exit 0'
says WaitsForEver 'FAILED ' 'The test is blocked' 'dispatch handle=h1 mode=ONE' '= deadlock poll'
says LocksInTwoOrders 'FAILED ' 'thread 0 is waiting in pthread_mutex_lock for a mutex that thread 1 holds' \
  "bad_bodies.cc:$(line_of wants_second)" "bad_bodies.cc:$(line_of wants_first)"
says CallsForEver 'FAILED ' '= livelock calls' "bad_bodies.cc:$(line_of 'poll(&event')"
says RetriesForever 'FAILED ' '= limit trace' "bad_bodies.cc:$(line_of 'tries % 100')"
says ComputesForEver 'FAILED ' '= hang' 'thread 0 is running' "bad_bodies.cc:$(line_of 'while (ever)')"
says Jumps 'FAILED ' 'ended by longjmp'
says JumpsLater 'FAILED ' 'ended by longjmp'
says ThrowsLater 'FAILED ' 'threw an exception: thrown'
says ExpectsInRun 'FAILED ' "bad_bodies.cc:$(line_of 'EXPECT_EQ(5, 6)'): Failure" 'passed: 0'
says AssertsForRapidCheckInRun 'FAILED ' 'RC_ASSERT(7 == 8)'
shrunk=$'number:\n10\n'
for way in '' ByRunTest ByRun; do
  says "ExpectsInAProperty$way" 'FAILED ' "$shrunk" "bad_bodies.cc:$(line_of EXPECT_LT): Failure"
  (($(said_of "ExpectsInAProperty$way" | grep -c ': Failure') == 1)) || fail "$way: not one failure"
done
says MissesACallInAProperty 'FAILED ' "$shrunk" 'never called'
says AssertsInAThreadOfAProperty 'FAILED ' "$shrunk" 'RC_ASSERT(number < 10)'
says LogsAndEndsInAProperty 'FAILED ' "$shrunk" 'logged 10.'
says SkipsInAProperty 'SKIPPED' 'no reason' 'passed 3 tests'
grep -q 'does not call the SetUpTestSuite or TearDownTestSuite of Mixed' "$log" || fail 'a suite is not set up'
says LeavesAConnection 'FAILED ' 'leaked 1 connection: handle h1 (cmap_initialize).' 'AllowLeaks(CMAPSIM_LEAK_CONNECTIONS)'
says MayLeaveAConnection '     OK'
says MisspellsAFault 'FAILED ' 'did you mean "service.process.kill"'
says MisspellsAFaultForNow 'FAILED ' 'cmapsim_inject_now: '
says SetsKeysOfADeadService 'FAILED ' 'the service is not running'
says SetsATextWithoutAType 'FAILED ' 'node1 is not a valid value' 'SetString in C++'
says SetsWithoutABody 'FAILED ' 'cmapsim_set can be called only inside' 'CMAPSIM_TEST instead of TEST'
says CrashesInAProperty 'FAILED ' 'crash SIGABRT'
says ChecksInAProperty 'FAILED ' '1 == 2'
says SurvivesADeathTest 'FAILED ' 'failed to die'
says DiesInADeathTest '     OK'
says MissesACallOfALastingMock 'FAILED ' 'never called'
for right in CallsALastingMock ExpectsOutsideOfTheBody DiscardsWithALastingMock; do says $right '     OK'; done
says DoesNotReachAFault 'FAILED ' 'fault service.reply.error was never injected' 'AllowUnreachedFaults()'
(($(said_of DoesNotReachAFault | grep -c 'never injected') == 1)) || fail 'a fault that was injected is reported'
says SkipsBeforeAFault 'SKIPPED' 'note: the fault service.process.kill was never injected'
says ComesAfterAllOthers '     OK'
grep -q '= deadlock poll' "$CMAPSIM_TRACE/Bad.WaitsForEver.trace" || fail 'no trace in CMAPSIM_TRACE'

test_case 'run --strict has no effect on a test program'
tools/cmapsim run --strict -- "$program" --gtest_filter=Bad.ComesAfterAllOthers >"$log" 2>&1 || fail 'run --strict'
grep -q -- '--strict has no effect' "$log" || fail 'run --strict has no note'

test_case 'for debuggers, bodies can run in the test program itself'
# It stops where a body cannot go on.
ends_with() { # STATUS TEST
  # cat waits for the world's keeper too, which removes the directory in /dev/shm of a dead program.
  CMAPSIM_NO_FORK=1 "$program" --gtest_filter="Bad.$2" 2>&1 | cat >"$log"
  local status=${PIPESTATUS[0]}
  ((status == $1)) || fail "$2 in one process: exit status $status, expected $1"
}
ends_with 0 HasAPlanAndAThread:Bad.ComesAfterAllOthers
ends_with 1 Expects
says Expects 'FAILED ' first second
ends_with 1 ExpectsInAProperty
says ExpectsInAProperty 'FAILED ' "$shrunk"
CMAPSIM_TRACE=$TEST_TMPDIR/missing ends_with 2 ComesAfterAllOthers
ends_with 133 WaitsForEver # SIGTRAP

finish
