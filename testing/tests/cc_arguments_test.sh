#!/usr/bin/env bash
# Tests that cmapsim-cc reads its arguments as clang does, and what it does with unusual links.
set -uo pipefail
# shellcheck source=testing/tests/cc_testing.sh
source testing/tests/cc_testing.sh
cd "$work" || exit 1
cp "$from/indirect.c" .

is_fuzzer() {
  fuzz 0 "$1" 100
  says 'of 100 inputs'
}
# A library must have neither cmapsim's start nor the sanitizer's runtime.
is_library() {
  nm "$1" >symbols
  if ! grep -q 'U __asan_init' symbols || grep -q cmapsim_fuzz symbols; then fail "$last" "expected a library: $1"; fi
}

test_case 'response files, with all kinds of quotes'
cat >'in ner' <<'END'
-DLIBRARY	-fPIC "-sha"'red'
-o lib\ \"a\'.so '-DUNUSED=it\'s -c'
END
echo '"@in ner" indirect.c -lcmap -fsanitize=fuzzer' >outer
ends 0 cmapsim-cc @outer
is_library "lib \"a'.so"
echo '-c -- indirect.c' >words
ends 0 cmapsim-cc -Werror @words -lunused
echo '@words @circle' >circle
expect 2 '@circle: the response file includes itself' cmapsim-cc @circle
expect 1 "no such file or directory: '@missing'" cmapsim-cc @missing
# Linux would not pass this word as an argument.
printf -- '-E -P -x c - -DTEXT=\\"%0600000d\\" -DOTHER=\\"a\\\\\\ b\\"' 0 >long
[[ $(cmapsim-cc @long <<<OTHER) == '"a\ b"' ]] || fail 'a long response file has lost a word'

test_case "the linker's options are not the compiler's, but say what is linked"
ends 0 cmapsim-cc -DLIBRARY -fPIC -c -o library.o indirect.c
ends 0 cmapsim-cc -Wl,-soname,libb.so,-shared -o libb.so library.o -lcmap
is_library libb.so
ends 0 cmapsim-cc -r -o joined.o indirect.o
ends 0 cmapsim-cc -o program joined.o -lcmap -fuse-ld=missing -Xlinker -E -Xlinker -S -Xlinker -rpath -Xlinker /a,b
is_fuzzer program
expect 0 '/a,b:' readelf -d program
expect 2 'missing argument to -Xlinker' cmapsim-cc joined.o -Xlinker

test_case 'commands that link nothing'
echo 'int declared(void);' >header.h
for engine in libfuzzer afl; do
  [[ $engine != afl ]] || command -v afl-clang-fast >/dev/null || { echo 'skipped: AFL++ is missing' && continue; }
  export CMAPSIM_FUZZ_ENGINE=$engine
  ends 0 cmapsim-cc header.h -o header.pch
  ends 0 cmapsim-cc -include-pch header.pch -fsyntax-only indirect.c
  expect 0 'clang version' cmapsim-cc -I . -v
done
unset CMAPSIM_FUZZ_ENGINE

test_case 'only a lone --help describes the wrapper'
expect 0 'CMAPSIM_FUZZ_ENGINE' cmapsim-cc --help
expect 0 'Usage: cmapsim-c++' cmapsim-c++ --help
expect 0 'OVERVIEW: clang' cmapsim-cc -help
expect 0 'OVERVIEW: clang' cmapsim-cc -O2 --help

test_case 'switching AddressSanitizer off gets a note'
ends 0 cmapsim-cc -fno-sanitize=undefined,address -fsyntax-only indirect.c
says 'note: -fno-sanitize disables AddressSanitizer'
ends 0 cmapsim-cc -fno-sanitize=all -fsanitize=undefined,address -fsyntax-only indirect.c
[[ $err != *note* ]] || fail "$last" 'expected no note' "$err"

test_case 'links that would hide what cmapsim needs'
echo '{ local: *; };' >all.map
echo '--exclude-libs ALL' >for_linker
ends 0 cmapsim-cc -o program indirect.o -lcmap -Wl,-O1,-version-script -Xlinker all.map -Wl,@for_linker,--gc-sections --ld-path=ld.gold
says 'ignoring -version-script=all.map'
says 'ignoring --exclude-libs=ALL'
is_fuzzer program
expect 2 'remove -static' cmapsim-cc -static -o program indirect.o -lcmap
echo 'VERSION { { local: *; }; }' >hides.ld
for option in hides.ld -Wl,--default-symver -fno-sanitize={address,all}; do
  ends 0 cmapsim-cc -o program indirect.c -lcmap "$option"
  fuzz 2 program 100
  says 'the program does not export'
done

finish
