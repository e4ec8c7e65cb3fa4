#!/usr/bin/env bash
# Tests what tools/setup asks apt for on a machine without any of its packages, and what the scripts
# of packages then find. The apt-get here only writes this down.
set -uo pipefail
# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh

export SAID=$TEST_TMPDIR/said
mkdir "$TEST_TMPDIR/bin"
printf '#!/bin/sh\n' >"$TEST_TMPDIR/bin/dpkg-query"
printf '#!/bin/sh\nexec "$@"\n' >"$TEST_TMPDIR/bin/sudo"
cat >"$TEST_TMPDIR/bin/apt-get" <<'END'
#!/bin/bash
echo "$*" >"$SAID"
[[ $* =~ DPkg::Path=([^:]*): ]] || exit 0
first=${BASH_REMATCH[1]}
# Shows the command that a script would run, and does not run it.
exec() { echo "runs $*"; }
export -f exec
{
  "$first/deb-systemd-helper" enable corosync.service
  "$first/update-rc.d" corosync defaults
} >>"$SAID"
END
chmod +x "$TEST_TMPDIR"/bin/*
whole_path=$PATH
for name in awk bash cat chmod comm dirname env fold grep ln mkdir mktemp rm sed sort tee uname; do
  ln -s "$(command -v "$name")" "$TEST_TMPDIR/bin/"
done
PATH=$TEST_TMPDIR/bin

expect() { # PATTERN
  # shellcheck disable=SC2053 # it is a glob
  [[ $(<"$SAID") == $1 ]] || fail "expected $1, got: $(<"$SAID")"
}
test_case 'each group installs its own packages'
tools/setup
expect '*--no-remove* bazel-bootstrap * corosync *'
expect '* nettle-dev *'
expect '!(*chromium*|*clang*|*nodejs*)'
expect '*runs deb-systemd-helper update-state corosync.service*runs update-rc.d corosync defaults-disabled'
tools/setup fuzz
expect '* clang * libclang-rt-dev * llvm *'
expect '!(*pacemaker*|*nodejs*)'
tools/setup core
expect '* jq *'
expect '!(*pacemaker*|*pcs*|*nodejs*)'
tools/setup tests lint
expect '* clang * nodejs *'
expect '!(*chromium*)'
tools/setup browser
expect '* chromium-headless-shell *'

test_case 'a Bazel that is there stays, and one that is too old is named'
with_bazel() { # VERSION
  printf '#!/bin/sh\necho "bazel %s"\n' "$1" >"$TEST_TMPDIR/bin/bazel" && chmod +x "$TEST_TMPDIR/bin/bazel"
  said=$(tools/setup 2>&1) || echo "$said: status $?" >"$SAID"
}
for version in 7.4.0 '7.7.1- (@non-git)' 7.10.0 9.0.0rc1 10.0.0; do
  with_bazel "$version"
  expect '!(*bazel-[bprs]*)'
  expect '* corosync *'
done
for version in no_version 4.2.3; do
  with_bazel "$version"
  expect '!(*bazel-bootstrap*)'
  expect '* bazel-rules-cc *'
done
for version in 6.5.0 7.3.2; do
  with_bazel "$version"
  expect "*/bin/bazel is Bazel $version, which is too old; install 7.4 *status 2"
done

test_case 'another processor is refused before apt is asked'
rm "$TEST_TMPDIR/bin/uname"
printf '#!/bin/sh\necho aarch64\n' >"$TEST_TMPDIR/bin/uname" && chmod +x "$TEST_TMPDIR/bin/uname"
{ tools/setup 2>&1; echo "status $?"; } >"$SAID"
expect '*aarch64*only on x86-64*status 2'
PATH=$whole_path

test_case 'without apt, it goes on if the files are there, and otherwise names the missing ones'
other=$TEST_TMPDIR/other
mkdir "$other"
for name in as awk bash bazel g++ ld uname; do ln -s "$(command -v "$name")" "$other/"; done
{ PATH=$other tools/setup 2>&1; echo "status $?"; } >"$SAID"
expect 'status 0'
lacking() { # PATTERN of the compiler's -l: options that fail
  rm "$other/g++"
  printf '#!/bin/bash\n[[ ! $* =~ -l:(%s) ]] && exec %s "$@"\n' "$1" "$(command -v g++)" >"$other/g++"
  chmod +x "$other/g++"
  { PATH=$other tools/setup 2>&1; echo "status $?"; } >"$SAID"
}
lacking 'lib(archive|crypto|expat).a|libnettle'
expect 'status 0'
rm "$other/bazel"
lacking 'libyaml-cpp.a|libnettle'
expect $'*has no apt*:\n  bazel *bazel-bootstrap)\n  libyaml-cpp.a *libyaml-cpp-dev)\n  libnettle.so *\nstatus 2'

test_case 'the manual lists each file that a build needs'
while read -r file; do
  grep -qF "\`$file\`" docs/guides/install.md || fail "docs/guides/install.md does not list $file"
done < <(sed -n '/^needs=(/,/^for_static/p' tools/setup | grep -v '#' | grep -oP ':\K[^: )]+')
finish
