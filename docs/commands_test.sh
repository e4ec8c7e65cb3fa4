#!/usr/bin/env bash
# Runs every command in README.md, CONTRIBUTING.md and docs/ that is in a block marked `console`, on
# a line "$ command". It uses the cmapsim that was built. Of scripts and the campaign it only
# checks that they exist, because they take long or would run this test.
#
# With documents as arguments, it runs only their cmapsim commands, with the cmapsim in PATH.
set -euo pipefail

if (($#)); then
  root='' command=cmapsim work=$PWD/commands least=4
  documents=("$@")
  mkdir "$work"
else
  root=$PWD command=$PWD/tools/cmapsim work=${TEST_TMPDIR:?}/commands least=8
  documents=("$root"/README.md "$root"/CONTRIBUTING.md "$root"/CHANGELOG.md "$root"/docs/{,*/}*.md)
  mkdir -p "$work"
  ln -sfn "$root/fixtures" "$work/fixtures"
fi
cd "$work"

failed=0
count=0
fail() {
  echo "FAILED $1"
  failed=1
}

run_cmapsim() {
  local words status=0 expected=0
  [[ $1 != *'# exit status '? ]] || expected=${1: -1}
  eval "words=(${1% # exit status ?})"
  "$command" "${words[@]:1}" >"$work/out" 2>"$work/err" </dev/null || status=$?
  if ((status != expected)); then
    fail "$1: exit status $status"
    tail -n 20 "$work/err" "$work/out"
  elif [[ ! -s $work/out && $1 != *--output=* ]]; then
    fail "$1: no output"
  fi
}

check_command() {
  [[ -n $root || $1 == "cmapsim "* ]] || return 0
  count=$((count + 1))
  case $1 in
    "cmapsim "*) run_cmapsim "$1" ;;
    tools/*) [[ -x $root/${1%% *} ]] || fail "$1: there is no such script" ;;
    "bazel run //conformance/differential:campaign "*)
      [[ -x $root/conformance/differential/campaign ]] || fail "$1: not built"
      ;;
    "bazel test --config=asan "* | "bazel test --config=tsan "*) ;;
    *) fail "$1: a command that this test does not know" ;;
  esac
}

for document in "${documents[@]}"; do
  [[ $document != */tutorials/* ]] || continue # tutorials_test.sh runs those
  in_console=
  while IFS= read -r line; do
    case $line in
      '```console') in_console=yes ;;
      '```'*) in_console= ;;
      '$ '*) [[ -z $in_console ]] || check_command "${line#'$ '}" ;;
    esac
  done <"$document"
done

((count >= least)) || fail "only $count commands were found in the documents"
echo "$count commands"
exit "$failed"
