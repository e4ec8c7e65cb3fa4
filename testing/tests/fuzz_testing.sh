#!/usr/bin/env bash
# What the tests of cmapsim/fuzz.h share. They source this file, and end with `finish`.
# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh

# compile NAME COMPILER ARGUMENT...: builds $work/NAME.
compile() {
  "${@:2}" -O1 -g -Wall -Wextra -Werror -Itesting/include -o "$work/$1" testing/libcmapsim_fuzz.a \
    -Ltesting/fuzz -lcmapsim_fuzz_host -Wl,-rpath,"$PWD/testing/fuzz" -lcmap \
    "$(grep -o -- '-Wl,--wrap.*' testing/cmapsim-fuzz.pc.in)" || exit 1
}
# compile_clients NAME COMPILER ARGUMENT...: those among which the variable CLIENT chooses.
compile_clients() {
  local glib
  read -ra glib < <(pkg-config --cflags --libs glib-2.0) || exit 1
  compile "$@" fixtures/fuzz/{mirror,plain_loops,glib_loop,libqb_loop,odd_clients}.c -lqb "${glib[@]}"
}
# Writes the plan of the last command's finding to $work/plan.yaml.
take_plan() { sed -n '/^---$/,/^\.\.\.$/p' "$work/err" >"$work/plan.yaml"; }

# fuzz STATUS TARGET RUNS: only a finding may leave a crash file.
fuzz() {
  rm -f "$work/crash"
  ends "$1" "$work/$2" -seed=1 -runs="$3" -len_control=0 -max_len=128 -exact_artifact_path="$work/crash" "${@:4}"
  if (($1 == 0 || $1 == 2)); then
    [[ ! -e $work/crash ]] || fail "$last" 'it has left a crash file'
  else
    [[ -e $work/crash ]] || fail "$last" 'expected a crash file' "$err"
    says 'The plan, for '
  fi
}
