#!/usr/bin/env bash
# Takes the commands that cmapsim prints out of its output and its files, and runs them as they
# are. The command, the library, the program and all files have blanks and quotes in their names.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
root=$PWD
home="${TEST_TMPDIR:?}/it's a \"home\""
# In a test of Bazel, cmapsim prints no paths of the test's directory.
unset TEST_TMPDIR TEST_UNDECLARED_OUTPUTS_DIR
mkdir -p "$home/bin" "$home/elsewhere"
ln -s "$root/tools/cmapsim" "$home/bin/cmapsim"
ln -s "$root/tools/cmapsim.runfiles" "$home/bin/cmapsim.runfiles" 2>/dev/null
cd "$home" || exit 2
cmapsim=$home/bin/cmapsim
# What is wrong with the library depends on its name.
library="it's a build/all_stops_after_one.so"
mkdir "it's a build"
cp "$root/fixtures/wrong/all_stops_after_one.so" "$library"
program="./it's a tool"
cp "$(command -v corosync-cmapctl)" "$program"
plan="it's a plan.yaml"
printf 'cmapsim: 1\nsteps: [{op: initialize}, {op: get, key: totem.version, buffer: 4}, {op: finalize}]\n' >"$plan"
printf 'cmapsim: 1\nsteps: []\n' >"it's empty.yaml"
printf 'target: none\nknown: []\n' >"nothing's known.yaml"

# runs PLACE COMMAND: the command, which PLACE printed, does what it is for, from any directory.
runs() {
  local status=0
  count=$((count + 1))
  (cd elsewhere && eval "$2") >out 2>err </dev/null || status=$?
  ((status <= 1)) || fail "$2" "printed by $1: status $status" "$(tail -n 5 out err)"
}

# run_printed WANTED PLACE PATTERN FILE...: runs what follows the pattern on each line. There must
# be at least WANTED commands. Of more than three, only the first ones run.
run_printed() {
  local wanted=$1 place=$2 pattern=$3 command
  local -a commands
  shift 3
  mapfile -t commands < <(sed -nE "s/$pattern//p" "$@")
  ((${#commands[@]} >= wanted)) || fail "$place: ${#commands[@]} commands, expected at least $wanted"
  for command in "${commands[@]:0:3}"; do runs "$place" "$command"; done
}

# in_json KEY FILE: the texts under this key, wherever it stands.
in_json() {
  python3 - "$@" <<'END'
import json, sys
def walk(node):
    for key, value in node.items() if isinstance(node, dict) else enumerate(node):
        if key == sys.argv[1]: print(value)
        elif isinstance(value, (dict, list)): walk(value)
walk(json.load(open(sys.argv[2])))
END
}

test_case 'a finding of check, in each format'
check=(check --library="$library" --service=sim --transport=shm --clause=cmap_dispatch.all --cases=200
  --shrink-seconds=2 --findings="it's found")
"$cmapsim" "${check[@]}" >table 2>said
run_printed 1 'check' '^again: ' table
run_printed 1 'check, of a finding' '^replay: ' said
"$cmapsim" "${check[@]}" --format=json --output="it's a result.json" 2>/dev/null
in_json command "it's a result.json" >commands
run_printed 1 'check --format=json' '^' commands
in_json replay "it's a result.json" >commands
run_printed 1 'check --format=json, of a plan' '^' commands
"$cmapsim" "${check[@]}" --format=junit 2>/dev/null |
  python3 -c 'import html, sys; print(html.unescape(sys.stdin.read()))' >junit
run_printed 1 'check --format=junit' '^replay: ' junit
mapfile -d '' -t found < <(find "it's found" -name '*.yaml' -print0)
run_printed 1 'a plan of a finding' '^# replay: ' "${found[@]}"
run_printed 1 'the index of findings' '^again: ' "it's found"/*/index.txt

test_case 'c programs, beside a simulated service'
if command -v cc >/dev/null && [[ -e /usr/include/corosync/cmap.h ]]; then
  "$cmapsim" shrink --library="$library" --seconds=5 --c-program="it's small.c" "${found[0]}" >/dev/null 2>&1
  mapfile -d '' -t programs < <(find "it's found" -name '*.c' -print0)
  for file in "it's small.c" "${programs[0]}"; do
    command=$(sed -n 's/^\/\/   cc /cc /p' "$file")
    runs 'a C program' "${command% && *}"
    runs 'a C program' "\"\$cmapsim\" run -- ${command##* && }"
  done
else
  echo 'SKIPPED: C programs: install gcc and libcmap-dev'
fi

test_case 'sweeps of a plan'
"$cmapsim" sweep --transport=shm --documented-only --expectations="nothing's known.yaml" \
  --output="it's swept" "$plan" >swept 2>&1
mapfile -d '' -t found < <(find "it's swept" -name '*.yaml' -print0)
run_printed 1 'a plan of a sweep' '^# replay: ' "${found[@]}"
said=$(tail -n 1 swept)
[[ ${said%% finding*} == "$(grep -c '^finding: ' swept)" ]] ||
  fail "sweep counts other findings than it lists: $said"

test_case 'sweeps and fuzzing of a program'
for search in "sweep --faults=service.connection.close" "fuzz --runs=30"; do
  read -ra words <<<"$search"
  "$cmapsim" "${words[@]}" --plan="it's empty.yaml" --output="it's of a program" --json="it's of a program.json" \
    -- "$program" -b "totem." >/dev/null 2>&1
  in_json command "it's of a program.json" >commands
  run_printed 1 "$search" '^' commands
done
mapfile -d '' -t found < <(find "it's of a program" -name finding.txt -print0)
grep -hE "cmapsim'? (run|sweep) --" "${found[@]}" >commands
run_printed 2 'a finding of a program' '^  ' commands

test_case 'the examples of the help, which the man page has too, with files of the names that they use'
mkdir -p elsewhere/BUILD/lib elsewhere/cmapsim-findings
cd elsewhere || exit 2
ln -s "$root/fixtures" fixtures
cp "$(ldd "$(command -v corosync-cmapctl)" | awk '/libcmap/ { print $3 }')" BUILD/lib/libcmap.so.4
cp "../$plan" found.yaml
cp "../$plan" cmapsim-findings/FINDING.yaml
cp "../it's a result.json" release.json
cp "../it's a result.json" build.json
printf '#!/bin/sh\nexec corosync-cmapctl -g totem.version\n' >my-tests
chmod +x my-tests
cp "../$program" PROGRAM
cd ..
PATH=$PWD/bin:$PWD/elsewhere:$PATH
for word in '' $("$cmapsim" help | sed -n '/^Subcommands:/,/^$/s/^  \([a-z-]*\) .*/\1/p'); do
  cp "it's empty.yaml" elsewhere/PLAN
  # A sweep needs a call.
  [[ $word != sweep ]] || printf 'cmapsim: 1\nsteps: [{op: initialize}]\n' >elsewhere/PLAN
  while IFS= read -r command; do
    case $command in
      # One serves until it is ended. The other one takes a minute, and binding_test runs it.
      *' --control='* | *' --driver='*) continue ;;
      # The examples are right without these options, but take longer.
      'cmapsim check '*) command="${command% --cases=*} --cases=5 --shrink-seconds=0" ;;
      'cmapsim sweep --pairs PLAN') command+=' --transport=shm --documented-only' ;;
      'cmapsim fuzz '*) command=${command/--for=10m/--for=1s} command=${command/--runs=2000/--runs=20}
        command=${command/ARG.../-g totem.version} ;;
    esac
    [[ $command != 'cmapsim check '* || $command == *--service=* ]] || command+=' --service=sim'
    runs "help $word" "$command"
  done < <("$cmapsim" help ${word:+"$word"} | sed -nE '/^Examples?:/,$s/^  (cmapsim )/\1/p')
done

finish
