#!/usr/bin/env bash
# The first checks of a new library: what it lacks, what fits on a screen, and its expectations.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
check=(check --service=sim --transport=shm --shrink-seconds=0 --findings="$work/findings")

test_case 'a library loses functions by their names'
LC_ALL=C sed 's/cmap_i\(ter_next\|nc\)/cmap_x\1/g' fixtures/reimplementation/libcmap.so.4 >"$work/less.so"
less=("${check[@]}" --library="$work/less.so")
printf '%s\n' 'target: mine' 'compatible: no' >"$work/mine.yaml"
call 1 "${less[@]}" --cases=50 --expectations="$work/mine.yaml" --update-expectations="$work/new.yaml"
prints 'cmap_iter_next are missing'
call 0 "${less[@]}" --expectations="$work/new.yaml"
[[ ${out##*$'\n'} == 'conforms; '*'not offered: cmap_inc, cmap_iter_next' ]] || fail "$last" "$out"
call 0 "${less[@]}" --cases=50 --expectations="$work/mine.yaml" --clause='cmap_i*'
call 0 "${check[@]}" --library=fixtures/reimplementation/libcmap.so.4 --cases=50 --expectations="$work/new.yaml"
says 'fixed: cmap_inc is now available'
printf '%s\n' 'expectations:' '  - {clause: undocumented.abi.functions, accept: [1 missing, 2 missing], reason: r, evidence: e}' |
  cat "$work/mine.yaml" - >"$work/counted.yaml"
call 1 "${less[@]}" --cases=50 --expectations="$work/counted.yaml"
sed -i /cmap_iter_next/d "$work/new.yaml"
call 1 "${less[@]}" --cases=50 --expectations="$work/new.yaml"
prints 'cmap_iter_next is missing'
echo '  - cmap_itr_next' >>"$work/new.yaml"
call 2 "${less[@]}" --expectations="$work/new.yaml"
says 'did you mean "cmap_iter_next"?'

test_case "the service's departures count only where the service is under test"
own=("${check[@]}" --library=fixtures/reimplementation/libcmap.so.4 --cases=300)
call 0 "${own[@]}" --expectations="$work/mine.yaml" --clause='cmap_iter_init.*'
echo 'target: corosync' >"$work/corosync.yaml"
call 1 "${own[@]}" --expectations="$work/corosync.yaml" --clause='cmap_iter_init.*'

test_case 'a first check fits on a screen, and its next command ends the failures'
call 1 "${own[@]}"
(($(wc -l <<<"$out$err") <= 60)) || fail "$last" 'is longer than a screen' "$out" "$err"
next=$(sed -n 's/^next: .*: \(.*\)=new-expectations.yaml$/\1/p' <<<"$out")
ends 1 bash -c "$cmapsim${next#cmapsim}=$work/own.yaml --findings=$work/findings --shrink-seconds=0"
call 0 "${own[@]}" --expectations="$work/own.yaml"
! grep -q crash "$work/own.yaml" || fail "$next" "excuses the crashes of corosync's library"

test_case "--update-expectations keeps the verdict of a library that opens corosync's with dlopen"
wrapper=("${check[@]}" --library=fixtures/wrong/right.so --cases=100)
call 0 "${wrapper[@]}" --update-expectations="$work/wrapper.yaml"
call 0 "${wrapper[@]}" --expectations="$work/wrapper.yaml"

test_case 'new expectations make wrong libraries pass, whatever the seed, the version and the old file'
RANDOM=${CMAPSIM_SEED:-1}
wrong=(fixtures/wrong/*.so)
wrong=("${wrong[@]/hangs.so/all_waits.so}") # each hang costs a second
echo 'version: 1.2' >>"$work/mine.yaml"
for ((i = 0; i < ${CMAPSIM_LIBRARIES:-8}; ++i)); do
  one=("${check[@]}" --cases=100 --seed=$RANDOM --library="${wrong[RANDOM % ${#wrong[@]}]}")
  old=()
  ((RANDOM % 2)) || old=(--expectations="$work/mine.yaml")
  "$cmapsim" "${one[@]}" "${old[@]}" --update-expectations="$work/updated.yaml" >/dev/null 2>&1
  call 0 "${one[@]}" --expectations="$work/updated.yaml"
  rm "$work/updated.yaml"
done

finish
