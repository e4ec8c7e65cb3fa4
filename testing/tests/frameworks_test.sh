#!/usr/bin/env bash
# Tests the C headers with cmocka, Check, GoogleTest and a plain main.
set -uo pipefail
# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
library=$(find -L testing -name libcmapsim_test.a | head -n 1)

compile() { # NAME LIBRARY...
  gcc -Wall -Wextra -Werror -Itesting/include "testing/tests/frameworks/$1.c" "$library" \
    -o "$TEST_TMPDIR/$1" "${@:2}" -lcmap -ldl
}
says() { # STATUS NAME TEXT...
  local text
  expect "$1" '' "$work/$2"
  for text in "${@:3}"; do prints "$text"; done
}
at() { # NAME CODE: its place
  echo "$1.c:$(grep -nF "$2" "testing/tests/frameworks/$1.c" | head -n 1 | cut -d: -f1)"
}

test_case 'a plain main'
compile plain || exit 1
says 1 plain "$(at plain 'value ==')"': expected: value == *(const uint32_t *)expected' '= finished'

test_case 'the stack of a crash names a header, also if its function is inlined'
for level in -O0 -O2; do
  compile crash_in_header -g $level || exit 1
  says 1 crash_in_header 'in first_of at crash_in_header.h:1 ' "in crashes at $(at crash_in_header 'first_of(')"
done

test_case 'the leak check needs no room on the stack of a thread'
clang -g -fsanitize=address -Itesting/include testing/tests/frameworks/small_stack.c "$library" -o "$work/small_stack" || exit 1
says 1 small_stack 'leaked 1 file descriptor' 'small_stack.c:11'

test_case 'GoogleTest'
g++ -std=c++14 -Itesting/include testing/tests/frameworks/gtest.cc "$library" -o "$TEST_TMPDIR/gtest" -lgtest_main -lgtest || exit 1
XML_OUTPUT_FILE='' says 0 gtest '[  PASSED  ] 1 test'

g++ -Itesting/include testing/tests/frameworks/late_gtest.cc "$library" -o "$TEST_TMPDIR/late" -lgtest_main -lgtest || exit 1
XML_OUTPUT_FILE='' says 1 late '[  PASSED  ] 1 test' '[  SKIPPED ] Late.Skips' '[  FAILED  ] Late.Fails' \
  'the failure is fatal' 'the death test was not run'
g++ -DOWN_NAME -Itesting/include testing/tests/frameworks/late_gtest.cc "$library" -o "$TEST_TMPDIR/own_name" || exit 1
says 0 own_name

test_case "a sanitizer's report in a death test does not fail the test"
g++ -fsanitize=address -Itesting/include testing/tests/frameworks/expected_report.cc "$library" -o "$work/expected" \
  -lgtest_main -lgtest || exit 1
XML_OUTPUT_FILE='' says 1 expected 'OK ] Report.IsExpected' 'FAILED  ] Report.IsAlsoInAnotherChild'

test_case "newer versions of Bazel give cmapsim's directory another name"
for name in cmapsim+ +local_repository+other; do
  runfiles=$TEST_TMPDIR/runfiles_$name
  mkdir -p "$runfiles/$name/tools"
  ln -s "$PWD/tools/cmapsim" "$runfiles/$name/tools/cmapsim"
  printf %s "$name/tools/cmapsim" >"$runfiles/cmapsim.path"
  RUNFILES_DIR=$runfiles TEST_SRCDIR='' says 1 plain '= finished'
done

test_case 'a program with the library of another release must be linked again'
echo 'const unsigned long cmapsim_host_1 = 1;' | gcc -shared -fPIC -x c - -o "$work/other.so" || exit 1
LD_PRELOAD=$work/other.so says 2 plain 'relink it'

test_case 'behind a wrapper, as libtool makes one, a test program runs as it does alone'
script() { printf '#!/bin/sh\n%s\n' "$2" >"$TEST_TMPDIR/$1" && chmod +x "$TEST_TMPDIR/$1"; } # NAME CODE
script wrapper "exec '$TEST_TMPDIR'/\$1"
script passing "'$cmapsim' run --pass-status -- '$TEST_TMPDIR/wrapper' gtest"
XML_OUTPUT_FILE='' says 0 passing '[  PASSED  ] 1 test' 'restarted outside the simulation'
compile plain -fsanitize=address || exit 1 # its library must be loaded before cmapsim's
script failing "'$cmapsim' run --pass-status -- '$TEST_TMPDIR/wrapper' plain"
says 1 failing 'expected: value == '
# This wrapper skips the failing test when it is restarted.
script once "test -n \"\$CMAPSIM_WRAPPER_FILE\" || '$TEST_TMPDIR/plain'"
script untested "'$cmapsim' run --pass-status -- '$TEST_TMPDIR/once'"
says 2 untested 'did not run a test program'
# The wrapper is outside of worlds, so it may start other programs in worlds of their own.
script mixed "'$TEST_TMPDIR/gtest' && '$cmapsim' run --pass-status -- sh -c 'exit 7'"
script both "'$cmapsim' run --pass-status -- '$TEST_TMPDIR/mixed'"
XML_OUTPUT_FILE='' says 7 both '[  PASSED  ] 1 test'
test_case 'a wrapper that has changed a real file is not started again'
for change in 'echo once >>log' 'mkdir made' 'rm old' 'mv old new' 'chmod 600 old' 'ln -s old link'; do
  touch "$work/old"
  script changes "cd '$work' && $change && ./gtest"
  XML_OUTPUT_FILE='' expect 2 "after changing $(realpath "$work")/..." "$cmapsim" run -- "$work/changes"
  prints --env=CMAPSIM_TESTS=1
done
expect 0 '' cat "$work/log"
prints_just once
script keeps "cd '$work' && mkdir -p made && rm -f none && cat log >/dev/null && ./gtest"
XML_OUTPUT_FILE='' run 0 -- "$work/keeps"
test_case "libtool's script may link the program again, and is started only once"
mkdir "$work/.libs" && cp "$work/gtest" "$work/.libs/linked"
script linked "
# linked - temporary wrapper script for .libs/linked
cd '$work' && echo once >>links && exec .libs/linked"
XML_OUTPUT_FILE='' run 0 --pass-status -- "$work/linked"
expect 0 '' cat "$work/links"
prints_just once

test_case 'closed standard descriptors do not change the verdict'
for closed in '<&-' '>&-' '2>&-' '<&- >&- 2>&-'; do
  XML_OUTPUT_FILE='' ends 0 sh -c "exec '$work/gtest' $closed"
  ends 1 sh -c "exec '$work/plain' $closed"
done

test_case 'all other nesting is refused'
script swept "'$cmapsim' sweep --output='$TEST_TMPDIR/findings' -- '$TEST_TMPDIR/plain'"
says 2 swept 'was started inside a world'
for command in 'run -- true' 'check --service=sim' 'serve -- true'; do
  script nested "'$cmapsim' run --pass-status -- '$cmapsim' $command"
  says 2 nested 'worlds cannot be nested'
done

test_case 'Check'
compile check -lcheck -lsubunit -lm -lrt -pthread || exit 1
for forks in yes no; do
  CK_FORK=$forks says 6 check "$(at check _nonnull):F:client:fails_later:0: Assertion" \
    "$(at check '(1, 2)'):F:client:fails:0: Assertion '1 == 2' failed" \
    "$(at check '(waits)'):F:client:waits:0: The test is blocked, and no event is scheduled that could wake it: deadlock poll" \
    'fails_later failed.' '= deadlock poll' ":F:client:has_no_body:0: cmapsim_set can be called only inside" \
    'killed by a signal: crash SIGSEGV' 'in crashes_cmapsim_test'
done

test_case 'cmocka'
compile cmocka -D_GNU_SOURCE -Wl,--wrap=signal -lcmocka || exit 1
says 10 cmocka "$(at cmocka _non_null): error: Failure!" \
  "$(at cmocka '(1, 2)'): error: Failure!" '[  SKIPPED ] skips' '= deadlock poll' '[       OK ] passes' \
  'cmapsim_unit_test with cmocka' '[  FAILED  ] has_no_body' '[       OK ] uses_its_connection' \
  '[  FAILED  ] leaks_its_connection' 'in crashes' '[  ERROR   ] follows_a_deadlock' \
  '[  FAILED  ] hides_the_xml' '[       OK ] sees_the_jump' 'host.clock.jump was never injected' \
  'host.signal was never injected' 'host.malloc.errno was never injected' \
  '[  FAILED  ] fails_before_exit' '[       OK ] passes_before_exit'

test_case 'the XML is well-formed whatever bytes a test prints, and wherever they are cut'
has_valid_xml() {
  rm -f "$work/xml"
  XML_OUTPUT_FILE=$work/xml CK_XML_LOG_FILE_NAME=$work/xml CMOCKA_XML_FILE=$work/xml CMOCKA_MESSAGE_OUTPUT=XML \
    "$work/any_bytes" >/dev/null 2>&1
  ends 0 xmllint --noout "$work/xml"
  expect 0 '' grep -cF 'Schl\xfcssel \x01' "$work/xml"
}
g++ -Itesting/include testing/tests/frameworks/any_bytes.c "$library" -o "$work/any_bytes" -lgtest_main -lgtest || exit 1
has_valid_xml
compile any_bytes -DWITH_CMOCKA -lcmocka || exit 1
has_valid_xml
compile any_bytes -DWITH_CHECK -lcheck -lsubunit -lm -lrt -pthread || exit 1
has_valid_xml
finish
