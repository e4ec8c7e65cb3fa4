#!/usr/bin/env bash
# Tests what users add to a sweep of a program: expectations of every run, limits, and report
# formats.
# shellcheck disable=SC2016 # the checks are for another shell
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
wrong=fixtures/programs/wrong/set_unchecked_wrong
version=(corosync-cmapctl -g totem.version)

faults='service.*'

# sweep STATUS TEXT ARGUMENT...: expects this exit status, and TEXT on standard output or error.
sweep() { search "$1" "$2" sweep --faults="$faults" "${@:3}"; }

test_case 'the baseline run must meet the expectations'
sweep 2 'not met even without faults: no line of output matches ^nothing' --expect-output='^nothing' -- "${version[@]}"
sweep 2 'key totem.version is uint32:2 at the end of the run; expected 3' --expect-key=totem.version=3 -- "${version[@]}"
sweep 2 'key a.b is missing' --expect-key=a.b=3 -- "${version[@]}"
sweep 2 'the --check command failed with status 3: so it is' --check='echo so it is; exit 3' -- "${version[@]}"
sweep 2 'expected status 3' --expect-exit=3 -- "${version[@]}"
sweep 2 'expected KEY=VALUE' --expect-key=a.b -- "${version[@]}"
if [[ -x /usr/sbin/corosync ]]; then
  write_plan 'steps: [{op: service, action: kill}]'
  sweep 2 'cannot check --expect-key' --corosync --plan="$work/plan.yaml" --expect-key=a.b=3 -- true
fi
faults='service.reply.dealy*' sweep 2 'did you mean "service.reply.delay' -- "${version[@]}"
faults='no*' sweep 2 '--faults matches no fault' -- "${version[@]}"

test_case 'every other run must meet them too'
sweep 0 'no finding' --expect-output='^totem.version|CS_ERR' --expect-key=totem.version=2 \
  --expect-exit=0 --expect-exit=1 --check='grep -q . "$CMAPSIM_OUTPUT" "$CMAPSIM_ERRORS" &&
    grep -q "^totem.version uint32:2$" "$CMAPSIM_KEYS" && grep -q "= exit" "$CMAPSIM_TRACE"' -- "${version[@]}"
sweep 1 'finding: not as expected: ' --expect-output='^totem.version' -- "${version[@]}"
sweep 1 'exits with status 1; expected status 0' --expect-exit=0 -- "${version[@]}"
sweep 1 'the --check command failed with status 1' --check='[ "$CMAPSIM_ENDING" = "exit 0" ]' -- "${version[@]}"
# Each of these three searches has kept its findings, whose command to verify a fix has its options.
for option in --expect-output= --expect-exit=0 --check=; do
  grep -qe " sweep $option.* --again=" "$work"/findings/corosync-cmapctl*/not-as-expected*/finding.txt ||
    fail "no finding has $option"
done

# A program that still waits owes no result, but the check sees what it has done.
retries=(-- sh -c 'until corosync-cmapctl -g totem.version 2>&1 | grep =; do echo BAD; sleep 2000; done')
faults=service.process.kill sweep 0 'no finding' --check='grep -q totem "$CMAPSIM_OUTPUT"' "${retries[@]}"
faults=service.process.kill sweep 1 '(3 runs)' --check='! grep -q BAD "$CMAPSIM_OUTPUT"' "${retries[@]}"

test_case 'a search has the notes of run on its plan, also if it fails'
write_plan 'steps: [{op: set, by: peer, key: runtime.config.totem.token, value: uint32:1}]'
refused='plan.yaml: step 0, set by a peer, failed: CS_ERR_ACCESS'
faults='service.reply.delay*' sweep 0 "$refused" --plan="$work/plan.yaml" -- "${version[@]}"
search 2 "$refused" fuzz --plan="$work/plan.yaml" -- false

test_case 'a file can have the same expectations, and known findings'
cat >"$work/expected.yaml" <<'END'
output: ['^totem.version|CS_ERR']
exit: [0, 1]
known:
  - {finding: lost-change-cmap_set_uint32-service.reply.error-CS_ERR_NO_MEMORY, reason: it is so}
END
sweep 0 'no finding' --expectations="$work/expected.yaml" -- "${version[@]}"
echo 'check: "false"' >"$work/check.yaml"
faults='service.reply.delay*' sweep 0 'overrides `check`' --expectations="$work/check.yaml" --check=true -- "${version[@]}"
sed -i '/output/d' "$work/expected.yaml"
sweep 0 'known: 1 finding' --expectations="$work/expected.yaml" -- $wrong
cat >"$work/mistyped.yaml" <<'END'
known:
  - {finding: lost-change-cmap_set_uint32-service.reply.eror-CS_ERR_NO_MEMORY, reason: it is so}
  - {finding: crash-cmap_get-host.malloc.errno-ENOMEM-in-print_kye, reason: it is so}
END
sweep 1 'the known id crash-cmap_get-host.malloc.errno-ENOMEM-in-print_kye' --expectations="$work/mistyped.yaml" -- $wrong
prints 'did you mean "lost-change-cmap_set_uint32-service.reply.error-CS_ERR_NO_MEMORY"?'
sed -i 's/lost-change/lost-chnage/' "$work/mistyped.yaml"
sweep 2 'did you mean "lost-change"?' --expectations="$work/mistyped.yaml" -- $wrong
echo 'knwon: []' >>"$work/expected.yaml"
sweep 2 'unknown field "knwon"' --expectations="$work/expected.yaml" -- $wrong

test_case 'a directory of findings can be its own baseline, again and again'
sweep 1 '1 finding' -- $wrong
faults='host.clock*' sweep 0 'no finding' -- $wrong
[[ -n $(compgen -G "$work/findings/set_unchecked_wrong/lost-change-*") ]] ||
  fail 'a sweep of other faults' 'it took the findings away'
for _ in 1 2; do
  sweep 0 'known: 1 finding' --baseline="$work/findings/set_unchecked_wrong" -- $wrong
done

test_case 'an accepted finding excuses only its own function'
# ignoring FUNCTION...: builds a program in which each of these functions ignores an error.
ignoring() {
  {
    printf '#include <%s.h>\n' corosync/cmap stdio
    printf 'static cmap_handle_t h;\n'
    for name; do
      printf 'void %s(void) { uint32_t n = 0; cmap_get_uint32(h, "totem.version", &n); printf("%s %%u\\n", n); }\n' "$name" "$name"
    done
    printf 'int main(void) { if (cmap_initialize(&h) != CS_OK) return 1;\n'
    printf '%s();\n' "$@"
    printf 'return cmap_finalize(h) != CS_OK; }\n'
  } >"$work/ignores.c"
  ends 0 cc -g -o "$work/ignores" "$work/ignores.c" -lcmap
}
ignores=(sweep --faults='service.reply.error CS_ERR_NO_MEMORY')
ignoring first second
call 1 "${ignores[@]}" --findings="$work/accepted" --json="$work/accepted.json" -- "$work/ignores"
ignores+=(--findings="$work/later" --json="$work/later.json")
accepted=(--baseline="$work/accepted/ignores" -- "$work/ignores")
ignoring second
call 0 "${ignores[@]}" "${accepted[@]}"
ignoring third second
call 1 "${ignores[@]}" "${accepted[@]}"
in_order 'known: 1 finding' 'called from third'
call 1 "${ignores[@]}" -- "$work/ignores"
call 1 compare "$work/accepted.json" "$work/later.json"
in_order 'newly failing' 'from third' fixed 'from first' '1 newly failing, 1 fixed'
id=$(basename "$work"/accepted/ignores/*NO_MEMORY)
printf 'known: [{finding: %s, calling_function: %s, reason: r}]\n' "$id" second >"$work/known.yaml"
call 1 "${ignores[@]}" --expectations="$work/known.yaml" -- "$work/ignores"
in_order 'known: 1 finding' 'called from third'
sed -i '/^calling function: /d' "$work"/accepted/ignores/*/finding.txt
call 0 "${ignores[@]}" "${accepted[@]}"

test_case 'a new finding does not get into the baseline'
mkdir -p "$work/retried/set_unchecked_wrong"
for _ in 1 2; do
  expect 1 'set_unchecked_wrong-new/lost-change-...' "$cmapsim" sweep --faults="$faults" \
    --findings="$work/retried" --baseline="$work/retried/set_unchecked_wrong/" -- $wrong
done
rmdir "$work/retried/set_unchecked_wrong" || fail "$last" 'it wrote into its baseline'
mkdir "$work/both"
call 1 sweep --faults="$faults" --findings="$work/both" --baseline="$work/both" -- $wrong
rmdir "$work/both" || fail "$last" 'it wrote below its baseline'

test_case '--again does not pass without the plan of its findings'
write_plan 'added_keys: [{key: app.mode, value: uint8:1}]'
call 1 sweep --faults="$faults" --findings="$work/planned" --plan="$work/plan.yaml" -- $wrong
again=(--again="$work/planned/set_unchecked_wrong" -- "${wrong/_wrong/_right}")
sweep 2 'were found with a plan' "${again[@]}"
sweep 0 'no finding' --plan="$work/plan.yaml" "${again[@]}"

test_case '--again injects only the fault of a finding'
cp -r "$work/findings/set_unchecked_wrong" "$work/again"
faults='*' sweep 1 'single faults: 1 planned; 1 of 1 fault point hit; injected successfully in 1 of 1 run' --again="$work/again" -- $wrong
faults='*' sweep 0 'no finding' --again="$work/again" -- ${wrong/_wrong/_right}
faults='*' sweep 2 'cmapsim-findings/PROGRAM' --again="$work/findings" -- $wrong
one=$(echo "$work"/again/lost-change-*)
faults='*' sweep 1 'finding: lost change' --again="$one" --unfair -- $wrong
prints 'note: --unfair has no effect'
faults='*' sweep 2 'is skipped, because it needs --transport=shm' --again="$one" --transport=socket -- $wrong
faults='*' sweep 0 'no finding' --again="$one" -- ${wrong/_wrong/_right}
for file in plan trial; do
  grep -qx 'generated: true' "$one/$file.yaml" || fail "$file.yaml" 'it is not marked as generated'
done

test_case '--again finds a defect whose fault has shifted, but not one in another function'
sed -Ei 's/nth: [0-9]+/nth: 9/' "$one/trial.yaml"
faults='*' sweep 1 'finding: lost change' --again="$one" -- $wrong
faults='*' sweep 0 'no finding' --again="$one" -- ${wrong/_wrong/_right}
sed -Ei '1s/cmap_set_uint32/cmap_finalize/' "$one/plan.yaml"
faults='*' sweep 0 'no finding' --again="$one" -- $wrong
sed -Ei '1s/cmap_finalize/cmap_inc/' "$one/plan.yaml"
faults='*' sweep 1 'finding: lost change' --again="$one" -- $wrong

test_case '--again finds a defect whose fault now hits a defect of libqb'
twice=fixtures/programs/wrong/frees_twice_wrong
faults='host.malloc.*' sweep 1 'defects in libcmap or libqb' -- $twice
for nth in 1 2 3; do
  sed -Ei "s/nth: [0-9]+/nth: $nth/" "$work"/findings/frees_twice_wrong/*/trial.yaml
  faults='*' sweep 1 'finding: crash: cmap_get_string' --again="$work/findings/frees_twice_wrong" -- $twice
done

test_case '--again does not pass while it leaves out a finding'
cp -r "$one" "$work/again/other"
sed -i '/^transport:/d; /^cmapsim:/a transport: socket' "$work/again/other/trial.yaml"
faults='*' sweep 2 'skipped 1 finding found with the other transport' --again="$work/again" -- ${wrong/_wrong/_right}

test_case 'a sweep removes only the files that it wrote'
own=(sweep --findings="$work/own" -- "$work/client")
cp $wrong "$work/client"
call 1 "${own[@]}"
fixed=$(compgen -G "$work/own/client/lost-change-*" | head -n 1)
cp -r "$fixed" "$work/own/client/saved"
echo mine >"$fixed/notes.txt"
cp -f ${wrong/_wrong/_right} "$work/client"
call 0 "${own[@]}"
[[ $(ls "$fixed") == notes.txt && -s $work/own/client/saved/plan.yaml ]] ||
  fail "$last" "expected only the user's files" "$(ls -R "$work/own")"

test_case 'JSON and JUnit reports; two shards together have the faults of the whole sweep'
for part in 1 2; do
  sweep 1 '"kind": "lost change"' --shard=$part/2 --format=json --junit="$work/$part.xml" -- $wrong
  mv "$work/out" "$work/$part.json"
done
sweep 1 '<failure message=' --format=junit --json="$work/whole.json" -- $wrong
python3 - "$work" <<'END' || fail 'the reports'
import json, pathlib, sys, xml.etree.ElementTree
work = pathlib.Path(sys.argv[1])
parts = [json.loads((work / f"{name}.json").read_text())[0] for name in ("1", "2", "whole")]
faults = [part["counts"]["faults"] for part in parts]
assert faults[0] + faults[1] == faults[2], faults
assert parts[2]["summary"] == {"outcome": "1 finding", "status": 1, "findings": 1, "known": 0}
assert [file["role"] for file in parts[2]["identity"]["files"]][:2] == ["program", "libcmap"]
suite = xml.etree.ElementTree.parse(work / "1.xml").getroot()[0]
assert suite.get("failures") == "1" and suite.get("errors") == "0", suite.attrib
END

test_case 'with a full disk, the report has the finding with its plan'
mkdir -p "$work/small"
if unshare -m true 2>/dev/null; then
  unshare -m sh -c 'mount -t tmpfs -o size=4k none "$1" && shift && exec "$@"' - "$work/small" \
    "$cmapsim" sweep --faults='service.*' --output="$work/small" -- $wrong >"$work/out" 2>"$work/err"
  [[ $? == 2 ]] || fail 'a full disk' "$(cat "$work/out" "$work/err")"
  grep -q 'No space left on device' "$work/err" || fail 'a full disk is not told' "$(<"$work/err")"
  grep -q 'fault: service.reply.error' "$work/out" || fail 'the plan is lost' "$(<"$work/out")"
fi

test_case 'a program that starts processes without end is killed together with them'
sweep 2 'limit processes' -- bash -c 'while :; do (kill -STOP $BASHPID) & done'

test_case 'the sweep ignores times of day, but compares the rest of the line'
faults='host.clock*' sweep 0 'numbers that depend on the time' -- bash -c 'printf "%(%T)T limit 7\n"'

finish
