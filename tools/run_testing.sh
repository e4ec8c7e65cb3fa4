#!/usr/bin/env bash
# Shared functions of the tests of `cmapsim run`, which source this file.
#
#   run STATUS ARGUMENT...      calls `cmapsim run`; $out and $err have its output
#   in_world                    false if the test was given --virtual-host, which `run` passes on
#   says TEXT; prints TEXT; prints_just TEXT
#   drawn EACH                  every EACH-th line, drawn by the command, as in tools/bazel/drawn.h

cmapsim=tools/cmapsim
# shellcheck disable=SC2034 # for who sources it
plans=fixtures/plans/run
work=$TEST_TMPDIR
failures=0
count=0
engine=("$@")
in_world() { ((${#engine[@]} == 0)); }

fail() {
  echo "FAILED: $1" >&2
  shift
  printf '  %s\n' "$@" >&2
  failures=$((failures + 1))
}

run() {
  local expected=$1
  shift
  count=$((count + 1))
  last="cmapsim run ${engine[*]} $*"
  "$cmapsim" run "${engine[@]}" "$@" >"$work/out" 2>"$work/err" </dev/null
  local status=$?
  out=$(tr -d '\0' <"$work/out")
  err=$(<"$work/err")
  [[ $status == "$expected" ]] || fail "$last" "exit status $status, expected $expected" "$out" "$err"
}
says() { [[ $err == *"$1"* ]] || fail "$last" "expected on standard error: $1" "got: $err"; }
prints() { [[ $out == *"$1"* ]] || fail "$last" "expected on standard output: $1" "got: ${out:0:2000}"; }
prints_just() { [[ $out == "$1" ]] || fail "$last" "expected just: $1" "got: ${out:0:2000}"; }
drawn() {
  local each=$1 draw
  [[ -z ${CMAPSIM_WHOLE-} ]] || each=1
  draw=$((16#$(sha256sum "$cmapsim" | cut -c 1-4)))
  awk -v each="$each" -v draw="$draw" '(NR + draw) % each == 0'
}
