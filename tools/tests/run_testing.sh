#!/usr/bin/env bash
# What the test scripts share. They source this file, and end with `finish`.
#
#   test_case NAME                 names the commands that follow, for the message of a failure
#   ends STATUS COMMAND...         runs a command, which must end so; $out and $err have its output,
#                                  without lines of progress
#   call STATUS ARGUMENT...        the same for cmapsim
#   run STATUS ARGUMENT...         the same for `cmapsim run`
#   twice STATUS ARGUMENT...       two such runs, with equal traces $work/first and $work/second
#   expect STATUS TEXT COMMAND...  as `ends`; $out has both outputs, and must have TEXT
#   search STATUS TEXT sweep|fuzz ARGUMENT...   the same for cmapsim; findings are in $work/findings
#   needs_corosync; needs_libcmap  skip the rest of the test if the machine lacks it
#   write_plan TEXT                writes $work/plan.yaml, with the text behind its first line
#   says TEXT; prints TEXT; prints_just TEXT    what $err and $out must have
#   in_order TEXT...               what $out must have, in this order
#
# A TEXT never matches a part of a word or of a number: '1 finding' is not in "11 findings". If its
# last word may go on, as the digits of a time do, end it with three dots: 'after 4.00...'.
#
# For a test in two parts (tools/bazel/parts.bzl), both of which run all its other commands:
#
#   is_long_part                   whether this is the second part
#   rows_of_part                   copies every third line in the first part, and else the others

cmapsim=$PWD/tools/cmapsim
# shellcheck disable=SC2034 # for who sources it
plans=fixtures/plans/run
work=$TEST_TMPDIR
failures=0
count=0
case_name=
last=
# Bazel starts the script by a link that has the name of the target.
test_script=$(basename "$(realpath "$0")")

test_case() { case_name=$1; }
# fail LINE...: names the case, and the script's own line that has led here through any functions.
fail() {
  echo "FAILED: $test_script:${BASH_LINENO[-2]}${case_name:+: $case_name}" >&2
  printf '  %s\n' "$@" >&2
  failures=$((failures + 1))
}
finish() {
  echo "$count commands, $failures failures"
  exit $((failures > 0))
}

skip_rest() {
  echo "SKIPPED the rest: $1"
  finish
}
needs_corosync() { [[ -x $TEST_SRCDIR/system/sbin/corosync ]] || skip_rest 'install the package corosync'; }
needs_libcmap() {
  [[ -n $(find "$TEST_SRCDIR/system" -name libcmap.so.4) ]] || skip_rest 'install the package libcmap4'
}

is_long_part() { ((${GTEST_SHARD_INDEX:-0} > 0)); }
rows_of_part() { if is_long_part; then sed '1~3d'; else sed -n '1~3p'; fi; }

# Sends SIGTERM to the command's process group once it has printed TEXT, as Bazel does at a timeout.
terminate_after() { # TEXT COMMAND...
  last=${*:2}
  : >"$work/out"
  setsid "${@:2}" >>"$work/out" 2>&1 </dev/null &
  until grep -qa -- "$1" "$work/out" || ! kill -0 $! 2>/dev/null; do sleep 0.05; done
  kill -TERM -- -$! || fail "$last" 'has ended before the signal'
  wait $!
  out=$(<"$work/out")
}

# A search prints these lines only if it takes long, so no test may see them.
without_progress() { # FILE
  LC_ALL=C sed -i -E -e '/^Building /b' -e '/^[[:alnum:]][[:alnum:], ._-]* \.\.\.$/d' \
    -e '/^(sweep|fuzz) .*: runs [0-9].*; reached /d' \
    -e '/^[^:]+: [0-9]+ of [0-9]+ cases?(, [0-9]+ (per second|s left|findings?))*$/d' "$1"
}

ends() {
  local expected=$1 status=0
  shift
  count=$((count + 1))
  last=$*
  "$@" >"$work/out" 2>"$work/err" </dev/null || status=$?
  out=$(tr -d '\0' <"$work/out")
  [[ ! -s $work/err ]] || without_progress "$work/err"
  err=$(<"$work/err")
  [[ $status == "$expected" ]] || fail "$last" "exit status $status, expected $expected" "$out" "$err"
}
call() { ends "$1" "$cmapsim" "${@:2}"; }
run() { call "$1" run "${@:2}"; }
twice() {
  run "$1" --trace="$work/first" "${@:2}"
  run "$1" --trace="$work/second" "${@:2}"
  same_files 'two runs differ' "$work/first" "$work/second"
}
expect() {
  ends "$1" "${@:3}"
  out+=${err:+$'\n'}$err
  prints "$2"
}
search() { expect "$1" "$2" "$cmapsim" "$3" --output="$work/findings" "${@:4}"; }
write_plan() { printf 'cmapsim: 1\n%s\n' "$1" >"$work/plan.yaml"; }

# find_text OUTPUT TEXT: prints what follows the first match. Without a match its status is 1, and
# it quotes the place where the text is a part of a word, if there is one. This uses perl because
# the shell's own removal of a prefix is too slow for megabytes.
find_text() {
  printf %s "$1" | LC_ALL=C perl -e '
    my ($text, $output) = (shift, join "", <STDIN>);
    my $start = qr/(?! (?<=\w) \w | (?<=\d[.,]) \d )/x;
    my $end = $text =~ s/\.\.\.\z// ? "" : qr/(?! (?<=\w) \w | (?<=\d) [.,]\d )/x;
    if ($output =~ /$start\Q$text\E$end/) { print substr $output, $+[0]; exit 0 }
    print "it is only a part of a word or number in: $1" if $output =~ /(.{0,40}\Q$text\E.{0,40})/;
    exit 1' -- "$2"
}
# must_have WHERE OUTPUT TEXT: sets $rest to what follows the text, or else to the whole output.
must_have() {
  rest=$(find_text "$2" "$3") && return
  fail "$last" "expected $1: $3" ${rest:+"$rest"} "got: ${2:0:30000}"
  rest=$2
}
says() { must_have 'on standard error' "$err" "$1"; }
prints() { must_have 'in the output' "$out" "$1"; }
in_order() {
  local rest=$out text
  for text in "$@"; do must_have next "$rest" "$text"; done
}
prints_just() { [[ $out == "$1" ]] || fail "$last" "expected just: $1" "got: ${out:0:3000}"; }
# same_files WHAT_ELSE FILE FILE
same_files() { cmp -s "$2" "$3" || fail "$last" "$1" "$(diff "$2" "$3" | head -n 20)"; }
