#!/usr/bin/env bash
# Tests that the Debian package can be installed into a root with only its dependencies, and that
# cmapsim works there.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
if ! command -v dpkg-shlibdeps >/dev/null; then
  echo 'SKIPPED: no dpkg-shlibdeps; install the package dpkg-dev'
  exit 0
fi

test_case 'the package has its dependencies, and passes lintian'
# Without compression, because that takes most of the time.
export DPKG_DEB_COMPRESSOR_TYPE=gzip DPKG_DEB_COMPRESSOR_LEVEL=1
deb=$(tools/package "$work") || exit 1
[[ $deb == "$work"/cmapsim_*_amd64.deb && -s $deb ]] || fail "no package at $deb"
for needed in libcmap4 libdw1 libseccomp2 libyaml-cpp0.7; do
  [[ $(dpkg-deb --field "$deb" Depends) == *"$needed"* ]] || fail "the package does not depend on $needed"
done
listing=$(dpkg-deb --contents "$deb")
for file in licences/lib{archive,expat1,gtest,rapidcheck,ssl,yaml-cpp} man1/{cmap_test,cmapsim{,-cc,-c++}}.1.gz; do
  [[ $listing == *"/$file"* ]] || fail "the package has no $file"
done
if command -v lintian >/dev/null; then
  lintian --allow-root --fail-on error,warning "$deb" || fail 'lintian complains'
else
  echo 'SKIPPED lintian: install the package lintian'
fi

test_case 'the package works in a fresh root'
tools/packaging/fresh_root.sh "$work/root" "$deb" || exit 1
[[ ! -e $work/root/usr/sbin/corosync ]] || fail 'there is more in the root than the package needs'
if said=$(tools/packaging/in_root.sh "$work/root" true 2>&1); then
  tools/packaging/in_root.sh "$work/root" \
    cmapsim check --service=sim --transport=shm --clause='cmap_get.*' --cases=100 >"$work/out" 2>&1
  grep -qE '^(conforms in what was asked|no difference in [0-9]+ cases?)' "$work/out" ||
    fail "the check in the fresh root: $(tail -n 20 "$work/out")"
else
  echo "SKIPPED check in the fresh root: this machine refuses another root: $said"
fi

test_case "the archive runs from a directory with a blank, and without the package's libraries"
if ! command -v patchelf >/dev/null; then
  echo 'SKIPPED archive: install the package patchelf'
elif tools/packaging/in_root.sh "$work/root" true 2>/dev/null; then
  directory='/opt/my tools'
  mkdir -p "$work/root$directory"
  chmod 1777 "$work/root/tmp"
  tar --extract --file="$(tools/package --archive "$work")" --directory="$work/root$directory" --strip-components=1 || exit 1
  grep -q 'glibc 2.34 or later' "$work/root$directory/bin/cmapsim" || fail 'the archive needs a later glibc than 2.34'
  grep -q 'GLIBCXX_3.4.29"' "$work/root$directory/bin/cmapsim" || fail 'the archive needs a later libstdc++ than that of GCC 11'
  rm "$work"/root/usr/lib/*/lib{fmt,yaml-cpp,dw,elf,seccomp}[.-]*
  in_archive() { # PATTERN ARG...
    tools/packaging/in_root.sh "$work/root" "$directory/bin/cmapsim" "${@:2}" >"$work/out" 2>&1
    grep -qE -- "$1" "$work/out" || fail "the archive: ${*:2}: $(tail -n 20 "$work/out")"
  }
  in_archive '^(conforms in what|no difference)' check --service=sim --transport=shm --clause='cmap_get.*' --cases=30
  in_archive '^hello' run -- echo hello
  rm "$work"/root/usr/lib/*/libstdc++*
  in_archive '^cmapsim: libstdc...so.6 is missing' --version
fi

finish
