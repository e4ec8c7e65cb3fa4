#!/usr/bin/env bash
# Runs each client of table.txt at every entry point, and compares the verdicts with the table.
#
#   testing/parity/parity_test.sh [--prefix=DIR] [--only=ENTRY_POINT] [CLIENT...]
#
# Run it in the root of the source tree. Without --prefix, it first installs that tree.
set -uo pipefail
if [[ -z ${TEST_TMPDIR-} ]]; then
  TEST_TMPDIR=$(mktemp -d)
  trap 'rm -rf "$TEST_TMPDIR"' EXIT
fi
# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
from=$PWD/testing/parity prefix='' chosen=''
entry_points=(unit host world run sweep fuzzer)
for word in "$@"; do
  case $word in
    --prefix=*) prefix=$(realpath "${word#*=}") ;;
    --only=*) entry_points=("${word#*=}") ;;
    *) chosen+=" $word " ;;
  esac
done
if [[ -z $prefix ]]; then
  prefix=$work/prefix
  tools/install --prefix="$prefix" >"$work/out" 2>&1 || { cat "$work/out"; exit 1; }
fi
export PATH=$prefix/bin:$PATH CMAPSIM=$prefix/bin/cmapsim PKG_CONFIG_PATH=$prefix/lib/pkgconfig
unset XML_OUTPUT_FILE
read -ra libraries < <(pkg-config --cflags --libs libcmap libcpg libqb glib-2.0) || exit 1
read -ra test_library < <(pkg-config --cflags --libs cmapsim) || exit 1

# build NAME: makes $work/NAME/program and $work/NAME/test, unless they exist.
build() {
  local compile sanitizers=('-fsanitize=address,undefined' -fsanitize-recover=address)
  case $1 in
    plain) compile=(gcc) ;;
    gcc) compile=(gcc "${sanitizers[@]}") ;;
    clang) compile=(clang -no-pie "${sanitizers[@]}") ;; # -no-pie: see docs/reference/fuzzing.md
    fuzzer) compile=(cmapsim-cc "${sanitizers[@]}") ;;
    *) echo "table.txt: there is no build named $1" >&2 && exit 1 ;;
  esac
  compile+=(-g -D_GNU_SOURCE -pthread -Qunused-arguments)
  [[ ${compile[0]} != gcc ]] || unset 'compile[-1]'
  mkdir "$work/$1" 2>/dev/null || return 0
  (cd "$work/$1" && "${compile[@]}" -c "$from"/*clients.c "${libraries[@]}" &&
    "${compile[@]}" -o program "$from/as_program.c" ./*.o "${libraries[@]}" &&
    { [[ $1 == fuzzer ]] ||
      "${compile[@]}" -o test "$from/as_test.c" ./*.o "${test_library[@]}" "${libraries[@]}"; }) || exit 1
}

# Runs the current row at an entry point, in an empty directory.
run_at() { # ENTRY_POINT BUILD
  local program=$work/$2/program test=("$work/$2/test") cases=case plan=() runs=5000 service=()
  if [[ $fault == all ]]; then cases=cases; else plan=("$work/$fault.yaml"); fi
  if [[ -n ${services[$fault]} ]]; then
    service=("${services[$fault]}") test=(cmapsim run "${services[$fault]}" -- "${test[@]}")
  fi
  [[ $expected != pass* ]] || runs=300
  case $1 in
    unit) "${test[@]}" "$client" unit "${plan[@]}" ;;
    host) "${test[@]}" "$client" $cases "${plan[@]}" ;;
    world) CMAPSIM_ENGINE=world "${test[@]}" "$client" $cases "${plan[@]}" ;;
    run) cmapsim run "${service[@]}" "${plan[@]/#/--plan=}" -- "$program" "$client" quietly ;;
    sweep) cmapsim sweep "${service[@]}" --jobs=1 --faults="${globs[$fault]}" -- "$program" "$client" ;;
    fuzzer) "$program" -seed=1 -runs=$runs -- "$client" ;;
  esac
}

# The exit statuses of each verdict, and the words by which the entry points report it.
declare -A statuses_of=([pass]=0 [pass-in-world]=0 [refused]=2)
declare -A words_of=(
  [pass]='' [pass-in-world]='the case ran in a world' [refused]='' [leak]='leak'
  [misuse]='used after finalize'
  [crash]='SIGSEGV|SIGABRT|Sanitizer: (SEGV|stack-overflow)|cmapsim: concurrent multicast'
  [hang]='[Dd]eadlock|stall|until after|finding: (hang|never ends)|stopped listening|no end after signal'
  [report]='runtime error: |AddressSanitizer'
)

check_cell() { # ENTRY_POINT BUILD
  local expected pattern status=0 problem=''
  read -r expected pattern <<<"${differences[$1]-$verdict}"
  build "$2"
  count=$((count + 1))
  (cd "$(mktemp -d -p "$work")" && export -- "${variables[@]}" PARITY=1 && run_at "$@") \
    >"$work/out" 2>&1 </dev/null || status=$?
  if [[ ! $status =~ ^(${statuses_of[$expected]-1|77})$ ]]; then
    problem="exit status $status"
  elif ! grep -qaE -- "${words_of[$expected]?table.txt: there is no verdict $expected}" <(cat "$work/out"; echo); then
    problem='another kind of finding'
  elif [[ -n $pattern ]] && ! grep -qaE -- "$pattern" "$work/out"; then
    problem="no line matches $pattern"
  elif [[ "$1 $expected" == 'host pass' ]] && grep -qa "${words_of[pass-in-world]}" "$work/out"; then
    problem='the case needed a world'
  fi
  [[ -n $problem ]] || return 0
  failures=$((failures + 1))
  echo "FAILED: table.txt:$row_number: $client, $1, $2: expected $expected; $problem"
  grep -av '^$' "$work/out" | cut -c1-200 | sed -n '1,40s/^/    /p'
}

check_row() {
  local entry_point each
  [[ -n $client && (-z $chosen || $chosen == *" $client "*) ]] || return 0
  for entry_point in "${entry_points[@]}"; do
    for each in $([[ $entry_point == fuzzer ]] && echo fuzzer || echo "$builds"); do
      check_cell "$entry_point" "$each"
    done
  done
}

declare -A globs services differences
client='' number=0
while IFS= read -r line; do
  number=$((number + 1))
  [[ -n $line && $line != \#* ]] || continue
  IFS=$'\1' read -r first second third fourth fifth <<<"${line// | /$'\1'}"
  case $line in
    'fault '*)
      globs[${first#fault }]=$third services[${first#fault }]=$fourth
      printf 'cmapsim: 1\n%s\n' "$second" >"$work/${first#fault }.yaml"
      ;;
    ' '*)
      [[ -n $second ]] || fail "table.txt:$number: a cell may differ only with a reason"
      for entry_point in ${first%%:*}; do differences[$entry_point]=${first#*: }; done
      ;;
    *)
      check_row
      client=$first builds=$second fault=$third verdict=$fourth row_number=$number differences=()
      read -ra variables <<<"$fifth"
      ;;
  esac
done <"$from/table.txt"
check_row
((count > 0)) || fail "no row has the client$chosen"
finish
