#!/usr/bin/env bash
# Tests that tools/dev/compile_commands lists each source file, with a command that compiles it.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
script=$PWD/tools/dev/compile_commands
work=${TEST_TMPDIR:?}/tree
export HOME=$TEST_TMPDIR GIT_CONFIG_GLOBAL=/dev/null GIT_CONFIG_NOSYSTEM=1

# The test uses a small repository of its own, with one file of the tree and its header.
mkdir -p "$work/tools/dev" "$work/sim/core" "$work/conformance/spec"
ln -s /bin/true "$work/conformance/spec/clause_ids.sh"
cp -L "$script" "$work/tools/dev/"
cp -L sim/core/text.{cc,h} "$work/sim/core/"
cd "$work" || exit 2
git init -q -b main .
printf '/ignored.cc\n' >.gitignore
printf 'int ignored;\n' >ignored.cc
printf 'int with_space;\n' >'with space.cc'
git add -A

test_case 'the script works from another directory'
said=$(cd tools/dev && ./compile_commands 2>&1) || fail "exit status $?: $said"
[[ $said == 'compile_commands.json: 2 files' ]] || fail "got: $said"
jq -e . compile_commands.json >/dev/null || fail "not JSON: $(cat compile_commands.json)"
files=$(jq -r '[.[].file] | sort | join(", ")' compile_commands.json)
[[ $files == 'sim/core/text.cc, with space.cc' ]] || fail "has: $files"

test_case 'the command of a known source compiles it, in the directory that it names'
directory=$(jq -r '.[] | select(.file == "sim/core/text.cc").directory' compile_commands.json)
[[ $directory == "$work" ]] || fail "in $directory, expected $work"
mapfile -t command < <(
  jq -r '.[] | select(.file == "sim/core/text.cc").arguments[]' compile_commands.json
)
(cd "$directory" && "${command[@]}" -fsyntax-only) || fail "does not compile: ${command[*]}"

test_case 'a second run includes a new file that git does not track yet, and leaves no other file'
printf 'int more;\n' >more.cc
tools/dev/compile_commands >/dev/null || fail "the second time: exit status $?"
[[ $(jq length compile_commands.json) == 3 ]] || fail "a new file has no entry"
[[ ! -e compile_commands.json.new ]] || fail 'compile_commands.json.new is left'

finish
