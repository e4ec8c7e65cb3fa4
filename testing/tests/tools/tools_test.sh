#!/usr/bin/env bash
# Proves each cell of the table in docs/reference/tools.md with client.cc: the correct client
# passes, and the tool reports its line. The first part uses clang. The second uses g++, and adds
# properties, which take long to compile. It also runs in a clone: see
# tools/manual/newcomer_test.sh.
# shellcheck disable=SC2317 # the functions of a row are called by their names
set -uo pipefail
# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
table=$PWD/docs/reference/tools.md from=$PWD/testing/tests/tools
tools/install --prefix="$work/prefix" >"$work/out" 2>&1 || { cat "$work/out"; exit 1; }
cmapsim=$work/prefix/bin/cmapsim PATH=$work/prefix/bin:$PATH
read -ra test_flags < <(PKG_CONFIG_PATH=$work/prefix/lib/pkgconfig pkg-config --cflags --libs cmapsim)
read -ra fuzz_flags < <(PKG_CONFIG_PATH=$work/prefix/lib/pkgconfig pkg-config --cflags --libs cmapsim-fuzz)
export CMAPSIM=$cmapsim RC_PARAMS='seed=1 max_success=20 noshrink=1'
is_long_part && long=1 || long=0
unset XML_OUTPUT_FILE GTEST_SHARD_INDEX GTEST_TOTAL_SHARDS

declare -A flags_of=([gcov]=--coverage [llvm-cov]='-fprofile-instr-generate -fcoverage-mapping'
  [ASan]=-fsanitize=address [LSan]=-fsanitize=leak [UBSan]=-fsanitize=undefined
  [TSan]=-fsanitize=thread [gdb]='')
# The rows of the table, by their first words, and the entry points that prove them.
declare -A entries_of=([unit]=unit [run]='run sweep' [fuzz]=target [fuzzers]=fuzzer [libraries]=library)

# Each entry point has two functions, which work in an empty directory:
#   build_ENTRY FLAG...     builds ./program and ./libclient.so
#   try_ENTRY right|wrong   runs them, and expects the status for a correct or a faulty client
# and debug_ENTRY, if gdb works there.

compile() { "$compiler" -g -pthread "$@" || exit 1; }
link_client() { # SOURCE FLAG...
  compile -fPIC -c "$from/client.cc" "${@:2}"
  compile -shared -o libclient.so client.o "${@:2}" -lcmap
  compile -o program "$@" -L. -lclient -Wl,-rpath,"$PWD" "${libraries[@]}"
}
status_for() { # right|wrong|refused STATUS_IF_WRONG
  case $1 in right) echo 0 ;; wrong) echo "$2" ;; refused) echo 2 ;; esac
}
gdb_commands=(gdb -nx -q -batch -ex 'set breakpoint pending on' -ex 'break UseMemory')

build_unit() {
  local libraries=("${test_flags[@]}" -lcmap)
  link_client "$from/unit_test.cc" "$@"
}
try_unit() { expect "$(status_for "$1" 1)" '' ./program; }
debug_unit() {
  CMAPSIM_NO_FORK=1 expect 0 '' "${gdb_commands[@]}" -ex 'handle SIGSYS noprint' -ex 'break cmapsim_use_plan' \
    -ex run -ex continue -ex 'thread apply all bt' ./program
  in_order 'Breakpoint 2, ' 'Breakpoint 1, ' Passes
}

build_property() {
  local libraries=("${test_flags[@]}" -lgtest_main -lgtest -lrapidcheck)
  [[ -e $work/property.o ]] ||
    g++ -c -o "$work/property.o" "$from/property_test.cc" -I"$work/prefix/include" || exit 1
  link_client "$work/property.o" "$@"
}
try_property() {
  try_unit "$1"
  # These two sanitizers need worlds for a client with threads.
  [[ $1 == wrong || $tool == [LT]San ]] || prints 'cases on the virtual host: 20'
}
debug_property() { CMAPSIM_NO_FORK=1 expect 0 '' "${gdb_commands[@]}" -ex 'handle SIGSYS noprint' -ex run ./program; }

build_run() {
  local libraries=()
  link_client "$from/main.cc" "$@"
}
try_run() {
  UBSAN_OPTIONS=halt_on_error=1 expect "$(status_for "$1" 1)" '' "$cmapsim" run -- ./program
}
debug_run() {
  CMAPSIM_GDB="${gdb_commands[*]:0:4} -x $PWD/commands"
  printf '%s\n' 'break UseMemory' continue >commands
  CMAPSIM_GDB=$CMAPSIM_GDB expect 0 '' "$cmapsim" run --gdb=0.5s -- ./program
}

build_sweep() { build_run "$@"; }
try_sweep() {
  expect "$(status_for "$1" 1)" '' "$cmapsim" sweep --jobs=1 --faults='service.reply.error*' --writable=. \
    -- ./program after-a-fault
}
debug_sweep() { debug_run; }

build_target() {
  local libraries=(-lcmapsim_fuzz_main "${fuzz_flags[@]}" -lcmap)
  link_client "$from/fuzz_target.cc" "${@/=leak/=address}" -I"$work/prefix/include"
  touch input
}
# Each sanitizer has its own status for a finding.
replay_input() { ./program input || return $(($? == 2 ? 2 : 1)); }
try_target() { expect "$(status_for "$1" 1)" '' replay_input; }
debug_target() { expect 0 '' "${gdb_commands[@]}" -ex 'handle SIGSYS noprint' -ex run -ex next -ex bt \
  --args ./program input; }

# It is the compiler that refuses a sanitizer or notes a coverage, so try_fuzzer builds.
build_fuzzer() { fuzzer_flags=("$@") && touch input; }
build_and_replay() {
  cmapsim-c++ -pthread -shared -fPIC -o libclient.so "$from/client.cc" "${fuzzer_flags[@]}" -lcmap &&
    cmapsim-c++ -o program "$from/main.cc" "${fuzzer_flags[@]}" -L. -lclient -Wl,-rpath,"$PWD" && replay_input
}
try_fuzzer() { expect "$(status_for "$1" 1)" '' build_and_replay; }
debug_fuzzer() { try_fuzzer right && debug_target; }

build_library() {
  compile -fPIC -shared -o libclient.so "$from"/{client,library}.cc "$@" -Wl,--no-as-needed -lcmap
}
try_library() {
  expect "$(status_for "$1" 1)" '' "$cmapsim" check --library=./libclient.so --service=sim --transport=shm \
    --clause=cmap_context_set.returns --cases=4 --shrink-seconds=0 --jobs=1
}
debug_library() {
  write_plan 'steps: [{op: initialize}, {op: context_set, context: 7}]'
  printf '%s\n' 'break UseMemory' continue >commands
  CMAPSIM_GDB="${gdb_commands[*]:0:4} -x $PWD/commands" \
    expect 0 '' "$cmapsim" replay --gdb --library=./libclient.so "$work/plan.yaml"
}

line_of() { grep -nE "// (.*, )?$1(,|\$)" "$from/${2:-client.cc}" | cut -d: -f1; } # MARK [FILE]
count_of() { # TOOL FILE LINE: how often the line has run
  if [[ $1 == llvm-cov ]]; then
    llvm-profdata merge -o merged ./*.profraw &&
      llvm-cov show -instr-profile=merged program -object libclient.so "$from/$2" | awk -F'|' "\$1 == $3 { print \$2 + 0 }"
  else
    local gcov=(gcov)
    [[ $compiler == g++ ]] || gcov=(llvm-cov gcov)
    "${gcov[@]}" -t ./*"${2%.cc}".gcda 2>/dev/null | awk -F: -v name="$2" \
      "\$3 == \"Source\" { is_it = index(\$4, name) } is_it && \$2 == $3 { print \$1 + 0; exit }"
  fi
}
has_count() { # TOOL FILE MARK PATTERN
  local counted
  counted=$(count_of "$1" "$2" "$(line_of "$3" "$2")")
  [[ $counted =~ ^($4)$ ]] || fail "$2: the line of $3 has the count '$counted', expected $4"
}

works() { # ENTRY TOOL FLAG...
  "build_$1" "${@:3}"
  case $2 in
    gdb)
      "debug_$1"
      prints "client.cc:$(line_of gdb)" ;;
    gcov | llvm-cov)
      if [[ $1 == unit ]]; then
        expect 1 '' ./program and failing tests
        has_count "$2" client.cc "$2" 5
        has_count "$2" unit_test.cc 'before the fork' 1
        return
      fi
      "try_$1" right
      case $1 in
        property) has_count "$2" client.cc "$2" 20 ;;
        run) has_count "$2" client.cc "$2" 1 ;;
        *) has_count "$2" client.cc "$2" '[1-9][0-9]*' ;;
      esac ;;
    *)
      "try_$1" right
      "build_$1" "${@:3}" -DDEFECT="$2"
      "try_$1" wrong
      prints "client.cc:$(line_of "$2")" ;;
  esac
}

is_not_supported() { # ENTRY TOOL FLAG...
  "build_$1" "${@:3}"
  case $2 in
    gcov | llvm-cov)
      "try_$1" right
      prints 'coverage is not supported' ;;
    *)
      "try_$1" refused
      prints 'not supported' ;;
  esac
}

in_new_directory() { cd "$(mktemp -d -p "$work")" || exit 1; }

check_row() { # ENTRY CELL...
  local i tool flags
  for i in "${!tools[@]}"; do
    tool=${tools[i]}
    [[ $compiler != g++ || $tool != llvm-cov ]] || continue
    [[ $compiler != g++ || $1 != fuzzer ]] || continue
    # clang adds nothing to a library for this sanitizer, so there is nothing to refuse.
    [[ $compiler == g++ || "$1 $tool" != 'library LSan' ]] || continue
    test_case "$1, $tool, $compiler"
    in_new_directory
    read -ra flags <<<"${flags_of[$tool]}"
    export LLVM_PROFILE_FILE=$PWD/%m.profraw
    case ${*:i + 2:1} in
      works) works "$1" "$tool" "${flags[@]}" ;;
      'not supported') is_not_supported "$1" "$tool" "${flags[@]}" ;;
      *) fail "expected 'works' or 'not supported' in $table" ;;
    esac
  done
}

# The lines of the page's first table, with tabs between their cells.
mapfile -t rows < <(awk '/^\|/ { print; seen = 1; next } seen { exit }' "$table" |
  sed -E '/^\|-/d; s/`//g; s/^\| | \|$//g; s/ \| /\t/g')
IFS=$'\t' read -ra tools <<<"${rows[0]#*$'\t'}"
((long)) && compiler=g++ || compiler=clang++
for row in "${rows[@]:1}"; do
  IFS=$'\t' read -ra cells <<<"$row"
  name=${cells[0]%%[ ,]*}
  for entry in ${entries_of[$name]:?no entry point proves the row $name}; do check_row "$entry" "${cells[@]:1}"; done
  if [[ $name == unit ]] && ((long)); then
    for compiler in clang++ g++; do check_row property "${cells[@]:1}"; done
  fi
done

test_case "a suppression of the user's own hides a race, and the symbolizer is no leak"
in_new_directory
build_unit -fsanitize=thread -DDEFECT=TSan
echo 'race:client.cc' >suppressions
TSAN_OPTIONS=suppressions=suppressions:print_suppressions=0 try_unit right
TSAN_OPTIONS=log_path=$PWD/log try_unit wrong

test_case 'a report fails its test even if the sanitizer recovers'
build_unit -fsanitize=address -fsanitize-recover=address -DDEFECT=ASan
ASAN_OPTIONS=halt_on_error=0 try_unit wrong
build_unit -fsanitize=undefined -DDEFECT=UBSan
UBSAN_OPTIONS=log_path=$PWD/ubsan try_unit wrong
grep -q "client.cc:$(line_of UBSan)" ubsan.* || fail "UBSan's log has no report"

test_case 'a unit test has coverage and ASan together'
in_new_directory
build_unit --coverage -fsanitize=address
try_unit right

test_case 'a sanitized program that a script starts has no memory limit'
build_sweep -fsanitize=address -DDEFECT=ASan
expect 1 '' "$cmapsim" sweep --jobs=1 --faults='service.reply.error*' -- sh -c './program after-a-fault'
prints "client.cc:$(line_of ASan)"

test_case 'a fuzz target with LSan alone is refused when it starts a thread'
libraries=(-lcmapsim_fuzz_main "${fuzz_flags[@]}" -lcmap)
link_client "$from/fuzz_target.cc" -fsanitize=leak -I"$work/prefix/include"
expect 2 'a thread with -fsanitize=leak' timeout 60 ./program /dev/null

test_case 'a test refuses a sanitizer that would miss defects'
if [[ $compiler == g++ ]]; then
  build_unit -fsanitize=leak
  expect 2 'would miss defects' "$cmapsim" run --env=CMAPSIM_TESTS=1 -- sh -c ./program
else
  build_unit -fsanitize=memory
  expect 2 'MemorySanitizer is not supported' ./program
fi

test_case 'a stripped test program gets a note on gcov'
build_unit --coverage && strip program
expect 0 'is stripped, so gcov will not record' ./program
finish
