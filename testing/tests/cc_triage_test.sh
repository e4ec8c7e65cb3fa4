#!/usr/bin/env bash
# Tests crash files, the ends of reports, and searches that have missed code.
set -uo pipefail
# shellcheck source=testing/tests/cc_testing.sh
source testing/tests/cc_testing.sh
compile target clang -fsanitize=fuzzer,address -fno-builtin -DTARGET "$from/triage.c"
compile replays gcc -fsanitize=address -DTARGET "$from/triage.c" testing/libcmapsim_fuzz_main.a
cd "$work" || exit 1
cmapsim-cc -o program "$from/triage.c" -lcmap || exit 1
# cmapsim finds the frame of a SUMMARY line without the sanitizer's symbolizer, which is slow.
export ASAN_OPTIONS=symbolize=0

# has_summary PATTERN: the last report has exactly one SUMMARY line.
has_summary() {
  # shellcheck disable=SC2053 # it is a pattern
  [[ $(grep '^SUMMARY' <<<"$err") == SUMMARY:\ $1 ]] || fail "$last" "expected one SUMMARY: $1" "$err"
}
# repeats PATTERN: the last report has that SUMMARY line, and so has a run of its last line.
repeats() {
  has_summary "$1"
  ends 9 env -u ASAN_OPTIONS sh -c "${err##*$'\n'} || exit 9"
  has_summary "$1"
}

# The last case waits for this search, whose report takes 30 s to time out.
WAY=corrupts-heap timeout -s KILL 600 ./target -seed=1 -runs=2000 -artifact_prefix=heap- 2>heap.log &
corrupting=$!

test_case 'a crash file records what it was found with, and its report has that command'
mkdir 'some files' corpus merged
write_plan 'added_keys: [{key: app.level, value: uint32:1}]'
CMAPSIM_FUZZ_PLAN=plan.yaml CMAPSIM_FUZZ_FILES='some files' fuzz 77 program 0 -- two-defects "it's"
repeats 'cmapsim: SIGABRT *triage.c:* in give_up'
repeats 'cmapsim: SIGABRT *'
cp crash corpus
CMAPSIM_FUZZ_FILES='some files' ends 2 ./program crash -- two-defects
says 'crash was found with a plan in CMAPSIM_FUZZ_PLAN, but'
CMAPSIM_FUZZ_PLAN=plan.yaml ends 2 ./program -runs=0 corpus
says "with files in CMAPSIM_FUZZ_FILES, and program arguments after --, but"
ends 2 ./program -jobs=1 -runs=0 corpus
ends 2 ./target crash
says 'and build with cmapsim-cc'
ends 0 ./program -runs=20 corpus
ends 0 ./program -merge=1 merged corpus
CMAPSIM_FUZZ_PLAN=plan.yaml ends 0 ./program -minimize_crash=1 -runs=20 -exact_artifact_path=least crash -- aborts
same_files 'minimising has cut the header' crash least

test_case 'a damaged header is ignored, and a later format is refused'
head -c 8 crash >damaged
ends 0 ./program damaged
says 'has a damaged header'
printf '\x89CMZ\x63\x07\x02\x00\x1a\x9b' >corpus/crash
ends 2 ./program corpus/crash
says 'an input has an unknown format'
ends 0 ./program -runs=20 corpus

test_case 'the program writes a first seed'
CMAPSIM_FUZZ_WRITE_SEED=seed ends 0 ./program -- none
ends 2 ./program seed
ends 0 ./program seed -- none
CMAPSIM_FUZZ_WRITE_SEED=seed ends 2 ./program -runs=10
CMAPSIM_FUZZ_WRITE_SEED=seed ends 0 ./target
ends 0 ./replays seed
[[ $err != *note* ]] || fail "$last" 'expected an intact header' "$err"

test_case "no search retypes corosync's own keys, but an old input still does"
mkdir old
printf '\n' >old/retypes
WAY=trusts-corosync ends 77 ./target old/retypes
WAY=trusts-corosync fuzz 0 target 1000 old

test_case 'each kind of report names the code of the user, and ends with its command'
fuzz 1 program 0 -- overflows
repeats 'AddressSanitizer: global-buffer-overflow *triage.c:* in copy_name'
objcopy --strip-debug program without-lines
fuzz 1 without-lines 0 -- prints-too-much
has_summary 'AddressSanitizer: stack-buffer-overflow in print_name *'
while read -r way summary; do
  export WAY=$way
  fuzz 77 target 10 -- -close_fd_mask=3
  [[ $err != *'own output'* ]] || fail "$last" "expected none of the client's output"
  repeats "$summary"
done <<'END'
leaks AddressSanitizer: leak *triage.c:* in *
stays-connected cmapsim: leak *triage.c:* in read_level
breaks-pipe cmapsim: SIGPIPE *triage.c:* in break_pipe
exits cmapsim: exit *triage.c:* in read_level
END
WAY=stays-connected fuzz 0 target 200 -detect_leaks=0
WAY=overflows ends 1 ./replays seed
has_summary 'AddressSanitizer: global-buffer-overflow *triage.c:* in copy_name'
says $'Repeat it:\n  ASAN_OPTIONS=symbolize=0 ./replays seed'
unset WAY

test_case '-fork lists each distinct finding once'
mkdir defects
# Each input of format 1 sets app.level, and its last byte makes it differ from the others.
for level in 1 2 5; do printf '\x00\x01%b' "\\x0$level" >"defects/$level"; done
WAY=two-defects ASAN_OPTIONS+=:exitcode=77 ends 77 ./target -fork=1 -ignore_crashes=1 -max_total_time=1 defects
says 'cmapsim: of '
listed=$(tail -n 2 <<<"$err" | sort -k 4)
[[ $listed == 'cmapsim: '*' input'*': AddressSanitizer: '*' in copy_name: ./crash-'*' inputs: cmapsim: SIGABRT '*': ./crash-'* ]] ||
  fail "$last" 'expected two findings' "$err"
WAY=two-defects ends 77 ./target "${listed##* }"

test_case 'a search that has missed code does not pass'
fuzz 2 program 300 -- needs-database
says 'runs with other key values also failed; these connections were refused: /run/database.socket'
ends 2 ./program -jobs=1 -runs=100 -- needs-database
CMAPSIM_FUZZ_PARTIAL=1 fuzz 0 program 100 -- needs-database
says 'note: the run without faults exited with status 1'
CMAPSIM_FUZZ_PARTIAL=yes fuzz 2 program 1
fuzz 0 program 50 -- needs-database
fuzz 0 program 1000 -- needs-level
WAY=reads-none fuzz 2 target -1
says $'cmapsim: of 10000 inputs...'
says "the client read none of the keys in \`keys\`"

test_case 'objects without instrumentation count, but not data, assembly or other archives'
gcc -fPIC -c -o 'plain code.o' -x c - <<<'int plain(void) { return 0; }' || exit 1
gcc -c -o data.o -x c - <<<'int data = 1;' || exit 1
gcc -c -o assembly.o -x assembler - <<<'.globl f; f: ret; .section .note.GNU-stack, ""' || exit 1
ar rcs libplain.a 'plain code.o'
cmapsim-cc -c "$from/triage.c" || exit 1
cmapsim-cc -o whole triage.o data.o assembly.o -Wl,-u,plain libplain.a -lcmap -pie -Wl,-pie || exit 1
fuzz 0 whole 100
expect 0 'EXEC (Executable file)' readelf -h whole
cmapsim-cc -r -o joined.o triage.o 'plain code.o' || exit 1
cmapsim-cc -shared -o libpart.so 'plain code.o' || exit 1
for objects in joined.o 'triage.o -Wl,--no-as-needed ./libpart.so'; do
  read -ra words <<<"$objects"
  cmapsim-cc -o partial "${words[@]}" -lcmap -Wl,--gc-sections || exit 1
  fuzz 2 partial 100
  says 'the code in plain code.o is not instrumented'
done

test_case 'a member of an archive counts if it is linked, calls corosync and has no instrumentation'
echo 'int cmap_finalize(long); int closes(void) { return cmap_finalize(0); }' >closes.c
mkdir 'old libs' && gcc -c closes.c && ar rcs 'old libs/libcloses.a' closes.o || exit 1
cmapsim-cc -c -o rebuilt.o closes.c && ar rcs librebuilt.a rebuilt.o || exit 1
cmapsim-cc -o partial triage.o -Wl,-u,closes -L 'old libs' -lcloses -lcmap || exit 1
fuzz 2 partial 100
says 'the code in old libs/libcloses.a(closes.o) is not instrumented'
cmapsim-cc -o whole triage.o -Wl,-u,closes librebuilt.a 'old libs/libcloses.a' -lcmap || exit 1
fuzz 0 whole 100

test_case 'a crash inside malloc ends the search, and the input is saved'
ends 77 wait "$corrupting"
expect 0 'crash: the report did not finish' cat heap.log
WAY=aborts ends 77 ./target heap-crash-*

finish
