#!/usr/bin/env bash
# Does a tutorial in an empty directory, and compares the output:
# tutorials_test.sh PAGE [DIRECTORY]. FIRST_HEADING may name the section at which it begins.
#
# - A block of code after a line that ends with "as `NAME`:" is saved in that file.
# - In a `console` block, "$ " begins a command, which may end with "# exit status N". Lines that
#   begin with "(gdb) " are its input. The others are a sample of its output (samples.sh).
set -uo pipefail
# shellcheck source=tools/manual/samples.sh
source "$(dirname "$(realpath "${BASH_SOURCE[0]}")")/samples.sh"
mapfile -t lines < <(sed -n "/^#* ${FIRST_HEADING-}/,\$p" "$1")
root=$PWD
unset TEST_UNDECLARED_OUTPUTS_DIR # findings would go there
mkdir "${TEST_TMPDIR:?}"/{bin,tutorial}
if [[ -x tools/cmapsim ]]; then # otherwise it is installed
  printf '#!/bin/bash\nexec -a cmapsim %q "$@"\n' "$root/tools/cmapsim" >"$TEST_TMPDIR/bin/cmapsim"
  chmod +x "$TEST_TMPDIR/bin/cmapsim"
fi
export PATH=$TEST_TMPDIR/bin:$PATH
cd "${2-$TEST_TMPDIR/tutorial}" || exit 2
out=$TEST_TMPDIR/out
# A server of Bazel would outlive the test.
trap '[[ ! -L bazel-out ]] || bazel shutdown' EXIT

failed=0 count=0 command='' input='' expected=()
fail() {
  printf 'FAILED %s: %s\n%s\n' "$command" "$1" "$(<"$out")"
  failed=1
}

run() {
  local wanted=0 status=0 missing
  [[ $command != *'# exit status '? ]] || wanted=${command: -1}
  if [[ $command == export* ]]; then
    eval "$command" >"$out"
  else
    bash -c "$command" <<<"$input" >"$out" 2>&1 || status=$?
  fi
  ((status == wanted)) || fail "exit status $status"
  sed -i 's/(gdb) //g' "$out"
  missing=$(has_sample "$out" "${expected[@]}") || fail "does not print next: $missing"
  count=$((count + 1))
}
finish_command() {
  [[ -z $command ]] || run
  command='' input='' expected=()
}

block='' file=''
for line in "${lines[@]}"; do
  if [[ $line == '```'* ]]; then
    finish_command
    [[ -z $block ]] || file=
    if [[ -z $block ]]; then block=${line#'```'}; else block=; fi
  elif [[ -z $block ]]; then
    [[ ! $line =~ as\ \`([^\`]+)\`:$ ]] || { file=${BASH_REMATCH[1]} && : >"$file"; }
  elif [[ -n $file ]]; then
    printf '%s\n' "$line" >>"$file"
  elif [[ $block == console && $line == '$ '* ]]; then
    finish_command
    command=${line#'$ '}
  elif [[ $block == console && $line == '(gdb) '* ]]; then
    input+=${line#'(gdb) '}$'\n'
  elif [[ $block == console ]]; then
    expected+=("$line")
  fi
done
echo "$count commands"
((count >= 4 && !failed))
