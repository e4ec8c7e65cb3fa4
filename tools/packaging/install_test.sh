#!/usr/bin/env bash
# Tests that the files of tools/install work from any working directory, without the source tree,
# and after the directory was moved.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
install=$PWD/tools/install
unset "${!TEST_@}" DESTDIR PREFIX

# has_line STATUS PATTERN COMMAND...: expects this exit status, and a line of output that matches.
has_line() {
  expect "$1" '' "${@:3}"
  grep -qwE -- "$2" <<<"$out" || fail "$last" "expected: $2" "$(tail -n 20 <<<"$out")"
}

test_case 'help and wrong use'
has_line 0 '^Builds cmapsim and installs it' "$install" --help
has_line 2 'unknown option' "$install" --prefix=
has_line 2 'prefix was given more than once' "$install" --prefix=/opt --prefix=/usr
has_line 2 'PREFIX opt is relative' "$install" --prefix=opt
has_line 2 'unknown option; expected .*destdir=DIR.' "$install" "$work/x" /usr
has_line 2 'cannot be written' "$install" --destdir=/dev/null --prefix=/usr
test_case 'an installation with DESTDIR'
has_line 0 "^installed: $work/stage/opt/cmapsim/bin/cmapsim" env DESTDIR="$work/stage" PREFIX=/opt/cmapsim "$install"
# Installed files name the prefix, and not DESTDIR.
grep -q '^prefix=/opt/cmapsim$' "$work/stage/opt/cmapsim/lib/pkgconfig/cmapsim.pc" || fail 'another prefix in cmapsim.pc'
# Installed files must not contain paths of the build.
paths=$(grep -rlE "$(realpath "$install" | sed 's|/tools/install$||')|/execroot/|bazel-out/.*/bin/(sim|testing|tools)" "$work/stage")
[[ -z $paths ]] || fail "a path of the build is in: $paths"

test_case 'each program and library that is built with the command must be installed'
programs=0
while IFS= read -r program; do
  programs=$((programs + 1))
  program=${program/#testing\/fuzz/sim/fuzz}
  [[ -e $work/stage/opt/cmapsim/lib/cmapsim/${program/cluster\/first/world/init/first} ]] || fail "$program is not installed: add it to tools/install"
done < <(find -L sim testing/{fuzz,unit} conformance tools -type f -exec sh -c 'head -c 4 "$1" | grep -q ELF' sh {} \; -print)
((programs > 5)) || fail "only $programs programs are built with the command"

test_case 'a directory with a blank works, and --uninstall leaves what was there before'
blank="$work/with space"
mkdir -p "$blank/bin" "$blank/include" && touch "$blank/bin/other"
before=$(find "$blank" | sort)
has_line 0 '^installed' env HOME="$work" "$install" '--prefix=~/with space'
# The printed lines make the command and the libraries known, and then they are not printed again.
with_lines=(bash -c "$(grep '^  export ' <<<"$out"); \"\$@\"" bash)
has_line 0 '^[0-9.]+$' "${with_lines[@]}" sh -c 'cmapsim --version && pkg-config --modversion cmapsim'
ends 0 "${with_lines[@]}" "$install" --prefix="$blank"
prints_just "installed: $blank/bin/cmapsim"
has_line 0 'totem.version' "$blank/bin/cmapsim" run -- corosync-cmapctl -g totem.version
has_line 0 '^removed' "$install" --uninstall --prefix="$blank"
[[ $(find "$blank" | sort) == "$before" ]] || fail "after --uninstall there is: $(find "$blank")"
has_line 2 'no installation found' "$install" --uninstall --prefix="$blank"

test_case 'the commands work after the directory was moved'
mv "$work/stage/opt/cmapsim" "$work/moved"
prefix=$work/moved
mkdir "$work/elsewhere"
cd "$work/elsewhere" || exit 1
export PATH=$prefix/bin:/usr/sbin:/usr/bin:/sbin:/bin
# Moves the directory, and changes the one line that docs/guides/install.md names.
sed -i "s|^prefix=.*|prefix=$prefix|" "$prefix/lib/pkgconfig/cmapsim.pc"
export PKG_CONFIG_PATH=$prefix/lib/pkgconfig

has_line 0 '^cmapsim [0-9.]+$' cmapsim --version
has_line 0 "^$(realpath "$prefix")/share/doc/cmapsim/docs/README.md$" cmapsim --help
has_line 0 '^cmapsim [0-9.]+$' "$prefix/share/cmapsim/bazel/tools/cmapsim.sh" --version
[[ -z $(find "$prefix" -xtype l) ]] || fail 'links lead nowhere' "$(find "$prefix" -xtype l)"
has_line 0 'evidence: fixtures/plans/expectations/one-deleted-tracker.yaml' cmapsim explain cmap_dispatch.one
# The command finds plans by the names that messages use.
has_line 0 '= finished' cmapsim replay fixtures/plans/scenarios/event-after-a-day.yaml
has_line 0 '= finished' cmapsim replay fixtures/plans/recorded/many-connections.yaml
has_line 2 'no-such-plan.yaml: No such file' cmapsim replay fixtures/plans/no-such-plan.yaml
has_line 0 '^(conforms in what was asked|no difference in [0-9]+ cases?)' cmapsim check --service=sim --transport=shm --clause='cmap_get.*' --cases=30
has_line 0 'totem.version' cmapsim run -- corosync-cmapctl -g totem.version
has_line 0 'totem.version' cmapsim run --plan="$prefix/share/cmapsim/first-keys/corosync-3.1.7.yaml" -- corosync-cmapctl -g totem.version
has_line 1 '^1 finding' cmapsim sweep -- corosync-cmapctl -g totem.version
if [[ -x /usr/sbin/corosync ]]; then
  has_line 0 'test.a' cmapsim serve -- sh -c 'corosync-cmapctl -s test.a u8 1; corosync-cmapctl -g test.a'
  has_line 0 '^(conforms in what was asked|no difference in [0-9]+ cases?)' cmapsim check --service=corosync --transport=socket --clause='cmap_get.*' --cases=5
else
  echo 'SKIPPED serve, check --service=corosync: no corosync; install the package corosync'
fi

test_case 'each command has a manual page'
for command in "$prefix"/bin/*; do
  has_line 0 '^.SH NAME' cat "$prefix/share/man/man1/${command##*/}.1"
done
has_line 0 'transport' cat "$prefix/share/man/man1/cmap_test.1"

test_case 'installed documents have no dead links'
while IFS=: read -r document target; do
  [[ -e $(dirname "$document")/$target ]] || fail "$document: no $target"
done < <(grep -roHE --include='*.md' '\]\([^)#:]+\)' "$prefix/share/doc/cmapsim" | sed -E 's/\]\(([^)]*)\)/\1/')

test_case "the shells' completion has all options of the help texts"
cat >"$work/complete" <<'END'
source "$1/share/bash-completion/completions/cmapsim"
COMP_WORDS=("${@:2}") COMP_CWORD=$(($# - 2))
_cmapsim cmapsim
printf '%s\n' "${COMPREPLY[@]}"
END
has_line 0 '^explain$' bash "$work/complete" "$prefix" cmapsim ex
has_line 0 '^--transport$' bash "$work/complete" "$prefix" cmapsim check --tr
has_line 0 '^served$' bash "$work/complete" "$prefix" cmapsim check --service = se
has_line 0 '^cmap_dispatch.all$' bash "$work/complete" "$prefix" cmapsim explain cmap_dispatch.a
has_line 0 '^corosync-cmapctl$' bash "$work/complete" "$prefix" cmapsim run -- corosync-cmapc
completion=$prefix/share/zsh/site-functions/_cmapsim
grep -qF "'*--transport=[" "$completion" || fail 'the completion of zsh does not know --transport'
if command -v zsh >/dev/null; then
  zsh -n "$completion" || fail 'zsh does not read its completion'
else
  echo 'SKIPPED syntax of the completion of zsh: install the package zsh'
fi

# Other projects can run their tests with it, and link its library. try PROGRAM EXAMPLE COMMANDS
# PATTERN: runs the commands in a copy of the example, if PROGRAM is installed.
try() {
  if ! command -v "$1" >/dev/null; then
    echo "SKIPPED example with $1: install the package $1"
    return
  fi
  cp -R "$prefix/share/cmapsim/fixtures/$2" "$1"
  (cd "$1" && bash -ec "$3") >"$work/out" 2>&1
  grep -qwE -- "$4" "$work/out" || fail "$1: $(tail -n 30 "$work/out")"
}
test_case 'other projects can use the installation'
try make example_workspace/client 'make -s check' '^\[  PASSED  \] 12 tests'
[[ ! -d make ]] || has_line 2 'wrong answer' make -s -C make sweep
try clang example_workspace/program 'make CC=cmapsim-cc LDLIBS=-lcmap nodes; ./nodes -seed=1 -runs=200' '^cmapsim: of 200 inputs'
try automake example_project 'autoreconf --install; ./configure --quiet; make check' '^# PASS:  2$'
try cmake example_project 'cmake -B build; cmake --build build; ctest --test-dir build' '^100% tests passed.* out of 2$'
try ctest example_workspace/election 'cmake -B build; cmake --build build; RC_PARAMS="seed=1 max_success=2" ctest --test-dir build' \
  '^100% tests passed.* out of 2$'
try meson example_project 'meson setup build; meson test -C build' '^Ok: *2 *$'
if command -v cmake >/dev/null; then
  version=$(cmapsim --version | cut -d ' ' -f 2)
  mkdir requests
  # shellcheck disable=SC2016 # for CMake
  {
    echo 'cmake_minimum_required(VERSION 3.19)
      project(requests NONE)
      function(expect expected)
        find_package(cmapsim ${ARGN} QUIET PATHS "'"$prefix"'" NO_DEFAULT_PATH)
        if((expected AND NOT cmapsim_FOUND) OR (cmapsim_FOUND AND NOT expected))
          message(SEND_ERROR "${ARGN}: expected ${expected}")
        endif()
      endfunction()'
    printf 'expect(TRUE %s)\n' 0.1 "0.1...$version" '0.1...<99' "$version EXACT" \
      'COMPONENTS test fuzz' 'OPTIONAL_COMPONENTS other'
    printf 'expect(FALSE %s)\n' 99 "0.1...<$version" 0.1...0.10 98...99 '0.1 EXACT' 'COMPONENTS test other'
  } >requests/CMakeLists.txt
  ends 0 cmake -S requests -B requests/build
fi
# Without cmapsim the test finds no corosync.
if [[ -e automake/Makefile ]]; then
  (cd automake && make check LOG_COMPILER= TESTS=fresh_corosync_test >"$work/out" 2>&1) &&
    fail 'the test passes without cmapsim'
fi

finish
