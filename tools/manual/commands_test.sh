#!/usr/bin/env bash
# Runs every command in README.md, CONTRIBUTING.md and docs/ that is in a block marked `console`, on
# a line "$ command". The lines below a command are a sample that its output must have (samples.sh).
# It uses the cmapsim that was built. Of scripts and the campaign it only checks that they exist,
# because they take long or would run this test.
#
# With documents as arguments, it runs only their commands of cmapsim and cmap_test, with the
# programs in PATH. To update a sample, run `docs/commands_test.sh PAGE`, which names each line that
# is no longer true, and prints the real output below it.
set -euo pipefail
# shellcheck source=tools/manual/samples.sh
source "$(dirname "$(realpath "${BASH_SOURCE[0]}")")/samples.sh"

if (($#)); then
  root='' programs='' least=1
  mapfile -t documents < <(realpath --no-symlinks -- "$@")
  work=$(mktemp -d "$PWD/commands.XXXXXX")
  trap 'rm -rf "$work"' EXIT
else
  root=$PWD programs=$PWD/tools/ work=${TEST_TMPDIR:?}/commands least=8
  documents=("$root"/README.md "$root"/CONTRIBUTING.md "$root"/CHANGELOG.md "$root"/docs/{,*/,clusters/*/}*.md)
  mkdir -p "$work"
  ln -sfn "$root/fixtures" "$work/fixtures"
fi
cd "$work"
# cmap_test would take the shards, the filter and the result files of this test for its own.
unset "${!GTEST_@}" TESTBRIDGE_TEST_ONLY XML_OUTPUT_FILE TEST_PREMATURE_EXIT_FILE

failed=0 count=0 place='' command='' sample=()
fail() {
  echo "FAILED $place: $command: $1"
  failed=1
}

# run COMMAND. The installed corosync stands in for the reader's BUILD.
run() {
  local words missing status=0 expected=0 line=${1//=BUILD/=/usr}
  [[ $line != *'# exit status '? ]] || expected=${line: -1}
  eval "words=(${line% # exit status ?})"
  "$programs${words[0]}" "${words[@]:1}" >"$work/out" 2>&1 </dev/null || status=$?
  if ((status != expected)); then
    fail "exit status $status"
    tail -n 40 "$work/out"
  elif [[ ! -s $work/out && $line != *--output=* ]]; then
    fail 'no output'
  elif ! missing=$(has_sample "$work/out" "${sample[@]}"); then
    fail "does not print next: $missing"
    tail -n 100 "$work/out"
  fi
}

check_command() {
  case $command in
    "cmapsim "* | "cmap_test "*) run "$command" ;;
    'bazel test //conformance:cmap_test --test_output=all') run cmap_test ;;
    *)
      [[ -n $root ]] || return 0
      check_without_running
      ;;
  esac
  count=$((count + 1))
}

check_without_running() {
  ((${#sample[@]} == 0)) || fail 'this test does not run it, and so cannot compare its sample'
  case $command in
    tools/*) [[ -x $root/${command%% *} ]] || fail 'there is no such script' ;;
    "bazel run //conformance/differential:campaign "*)
      [[ -x $root/conformance/differential/campaign ]] || fail 'not built'
      ;;
    "bazel test --config=asan "* | "bazel test --config=tsan "*) ;;
    *) fail 'a command that this test does not know' ;;
  esac
}

for document in "${documents[@]}"; do
  [[ $document != */tutorials/* ]] || continue # tutorials_test.sh runs those
  in_console='' number=0
  while IFS= read -r line; do
    number=$((number + 1))
    if [[ -n $command && ($line == '$ '* || $line == '```'*) ]]; then
      check_command
      command=
    fi
    case $line in
      '```console') in_console=yes ;;
      '```'*) in_console= ;;
      '$ '*) [[ -z $in_console ]] || place=$document:$number command=${line#'$ '} sample=() ;;
      *) [[ -z $command ]] || sample+=("$line") ;;
    esac
  done <"$document"
done

((count >= least)) || fail "only $count commands were found in the documents"
echo "$count commands"
exit "$failed"
