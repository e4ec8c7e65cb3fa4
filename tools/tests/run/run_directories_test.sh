#!/usr/bin/env bash
# Tests directories in the virtual /dev/shm: a program that uses them in every way gets the same
# results as from the kernel.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
directories=fixtures/programs/directories

test_case 'directories behave as without cmapsim'
# Other tests have worlds at the same time.
in_shm() { find /dev/shm -mindepth 1 -maxdepth 1 ! -name 'cmapsim-??????' | sort; }
before=$(in_shm)
"$directories" >"$work/native" || fail "$directories" "exit status $?"
(($(wc -l <"$work/native") > 150)) || fail "$directories" 'prints too little'
twice 0 -- $directories
same_files 'differs from a run without cmapsim' "$work/native" "$work/out"
grep -q ' | left fds=0 \(maps=0 files=0 .*\)\?connections=0$' "$work/first" || fail "$directories" "$(tail -n 2 "$work/first")"
[[ $(in_shm) == "$before" ]] || fail "$directories" 'something was made in the real /dev/shm' "$(ls /dev/shm)"

test_case 'each call of the program fails once'
# The fault must be injected, and two runs must be the same.
calls=$(sed -n 's/.* | counts //p' "$work/first" | tr ' ' '\n' | sed 's/=.*//')
for call in mkdir access chmod chown rename opendir readdir closedir rmdir unlink open stat; do
  grep -qx "$call" <<<"$calls" || fail "$directories" "does not call $call"
  printf 'cmapsim: 1\nfaults: [{fault: host.%s.errno, errno: EACCES, nth: 2}]\n' "$call" >"$work/call.yaml"
  for trace in call again; do
    "$cmapsim" run --trace="$work/$trace" --plan="$work/call.yaml" -- $directories >"$work/out" 2>"$work/err" </dev/null
  done
  grep -q " \* 0 host.$call.errno " "$work/call" || fail "$call" 'the fault was not injected'
  ! cmp -s "$work/native" "$work/out" || fail "$call" 'the program did not notice'
  same_files "two runs with host.$call.errno differ" "$work/call" "$work/again"
done

finish
