#!/usr/bin/env bash
# Tests checks of a build of corosync that is not installed: libraries in a directory of their own,
# with their own libqb, and a daemon. cmapsim must use the directory's files, and must interpose
# their calls too.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
plans=$PWD/fixtures/plans
cd "$work" || exit 2

installed=$(compgen -G '/usr/lib/*/libcmap.so.4' | head -n 1)
if [[ -z $installed ]]; then
  echo 'SKIPPED: no libcmap.so.4 on this machine: install libcmap4'
  exit 0
fi
libraries=$(dirname "$installed")

# build DIRECTORY: copies the libraries that `make` would leave there, and libqb.
build() {
  mkdir -p "$work/$1"
  cp -L "$libraries"/libcmap.so.4 "$libraries"/libcorosync_common.so.4 "$libraries"/libqb.so.100 "$work/$1/"
}
# Renames the directory's libqb. So no other library uses it, as if it were linked statically. Both
# names have the same length, so that the files stay valid.
with_own_libqb() {
  build "$1"
  LC_ALL=C sed -i 's/libqb\.so\.100/libqo.so.100/g' "$work/$1"/*
  mv "$work/$1/libqb.so.100" "$work/$1/libqo.so.100"
}
trace() { # LIBRARY PLAN
  "$cmapsim" replay --library="$1" "$2" 2>/dev/null | grep -v '^digest'
}
calls() { grep -c ' | ' <<<"$1"; }

test_case 'a library in its own directory gives the trace of the installed one'
build shared
with_own_libqb own
for plan in "$plans/scenarios/whole.yaml" "$plans/scenarios/event-after-a-day.yaml" "$plans/scenarios/backlog.yaml"; do
  expected=$(trace "$installed" "$plan")
  (($(calls "$expected") > 20)) || fail "$plan" 'the trace shows no interposed calls'
  for library in "$work/shared/libcmap.so.4" "$work/own/libcmap.so.4"; do
    [[ $(trace "$library" "$plan") == "$expected" ]] ||
      fail "$library" "another trace than the installed library's: $plan" "$(diff <(trace "$library" "$plan") - <<<"$expected" | head -n 20)"
  done
done

small=(check --service=sim --cases=50 --shrink-seconds=0)
for directory in shared own; do
  call 0 "${small[@]}" --library="$work/$directory/libcmap.so.4"
  ! grep -q 'is not an interposed call' "$work/err" || fail "$last" "$(<"$work/err")"
done
test_case 'a file name without a directory means the current directory'
(cd "$work/own" && "$cmapsim" "${small[@]}" --transport=shm --clause='cmap_initialize.*' --library=libcmap.so.4 >/dev/null 2>&1) ||
  fail 'a bare name' 'is not found'

test_case "cmapsim uses the directory's libqb: with a broken one, the check fails"
for directory in shared own; do
  cp -r "$work/$directory" "$work/$directory-broken"
  echo 'no library' | tee "$work/$directory-broken/"libq?.so.100 >/dev/null
  call 2 "${small[@]}" --transport=shm --library="$work/$directory-broken/libcmap.so.4"
  says libq...
done

test_case 'the daemon'
needs_corosync
build daemon
mkdir -p "$work/daemon/sbin"
cp /usr/sbin/corosync "$work/daemon/sbin/"
live=(check --service=corosync --transport=shm --cases=20 --shrink-seconds=0 --clause='cmap_initialize.*')
if ! "$cmapsim" "${live[@]}" >/dev/null 2>"$work/err" && grep -q '^cmapsim: --service=corosync:' "$work/err"; then
  echo "SKIPPED: live: $(<"$work/err")"
  finish
fi
for directory in shared own; do
  call 0 "${live[@]}" --library="$work/$directory/libcmap.so.4" --corosync="$work/daemon/sbin/corosync" \
    --corosync-library-dir="$work/daemon" --format=json
  grep -q '"version": "3\.' "$work/out" || fail "$last" 'the version is not that which the daemon says'
  [[ $err != *'expected the directory that contains'* ]] || fail "$last" 'the directory has its libqb' "$err"
done
call 0 replay --service=corosync --corosync-library-dir="$work/daemon/sbin" "$plans/scenarios/whole.yaml"
says 'there is no library in '
echo 'no library' >"$work/daemon/libqb.so.100"
call 2 "${live[@]}" --corosync="$work/daemon/sbin/corosync" --corosync-library-dir="$work/daemon"
says libqb

test_case 'a daemon that refuses to run without encryption, as those after 3.1.10 do'
cat >"$work/encrypted" <<'SCRIPT'
#!/bin/sh
if grep -q 'crypto_cipher: none' "${3:-/dev/null}"; then
  echo 'parse error in config: Invalid cipher type. Should be aes256, aes192 or aes128' >&2
  exit 8
fi
exec /usr/sbin/corosync "$@"
SCRIPT
chmod +x "$work/encrypted"
call 0 "${live[@]}" --corosync="$work/encrypted"
# Worlds know such a build by a word in its file, and ask which crypto models its knet has.
cat >"$work/demanding" <<'SCRIPT'
#!/bin/sh
if [ "$1" = -v ]; then
  printf 'Built-in features: enforce_encryption\nAvailable crypto models: openssl\n'
  exit
fi
grep -q 'crypto_cipher: none' /etc/corosync/corosync.conf && exit 8
exec /usr/sbin/corosync "$@"
SCRIPT
chmod +x "$work/demanding"
run 0 --corosync="$work/demanding" -- corosync-cmapctl -g totem.crypto_model
prints openssl
printf 'cmapsim: 1\nnodes: 2\n' >"$work/two.yaml"
call 0 cluster --corosync="$work/demanding" "$work/two.yaml"
# Without a crypto plugin, the message says what to install.
sed 's/crypto_cipher: none/crypto_cipher:/; s/Invalid cipher type.*aes128/Invalid cipher type: crypto model not there/' \
  "$work/encrypted" >"$work/no-crypto"
chmod +x "$work/no-crypto"
call 2 "${live[@]}" --corosync="$work/no-crypto"
says 'Debian: libknet1'

test_case 'another localstatedir, which need not exist or be writable'
# Both names have the same length.
lock() { # NAME LOCALSTATEDIR
  LC_ALL=C sed "s@/var/run/corosync[.]pid@$2/run/corosync.pid@" /usr/sbin/corosync >"$work/$1"
  chmod +x "$work/$1"
  ! cmp -s "$work/$1" /usr/sbin/corosync || fail "$1" 'the daemon has no lock file in /var/run'
  [[ ! -e $2/run/corosync.pid ]] || fail "$1" "$2/run/corosync.pid is there before"
}
lock below-opt /opt
lock below-root /c5y
call 0 "${live[@]}" --corosync="$work/below-root"
# Two checks at the same time do not disturb each other.
"$cmapsim" "${live[@]}" --corosync="$work/below-opt" >"$work/other" 2>&1 </dev/null &
call 0 "${live[@]}" --corosync="$work/below-opt"
wait $! || fail 'two at a time' "$(tail -n 20 "$work/other")"
[[ ! -e /opt/run && ! -e /c5y ]] || fail 'localstatedir' 'something was made on the machine'

test_case 'the build tree of autotools'
tree=$work/tree
mkdir -p "$tree"/{exec,lib,common_lib}/.libs
cp /usr/sbin/corosync "$tree/exec/.libs/corosync"
printf '#!/bin/sh\n# corosync - temporary wrapper script for .libs/corosync\nexit 1\n' >"$tree/exec/corosync"
chmod +x "$tree/exec/corosync"
cp -L "$libraries/libcmap.so.4" "$tree/lib/.libs/libcmap.so.4.1.0"
ln -s libcmap.so.4.1.0 "$tree/lib/.libs/libcmap.so.4"
cp -L "$libraries/libcorosync_common.so.4" "$tree/common_lib/.libs/libcorosync_common.so.4.0.0"
ln -s libcorosync_common.so.4.0.0 "$tree/common_lib/.libs/libcorosync_common.so.4"
call 0 "${live[@]}" --corosync="$tree" --format=json
says "daemon tree/exec/.libs/corosync, library tree/lib/.libs/libcmap.so.4"
grep -qF "\"library\": \"$tree/lib/.libs/libcmap.so.4\"" "$work/out" || fail "$last" 'another library was tested'
call 0 "${small[@]}" --transport=shm --clause='cmap_initialize.*' --library="$tree"
says "library tree/lib/.libs/libcmap.so.4"
# The summary names a libqb that is built beside the tree, with its version.
libqb=$work/libqb/lib/.libs
mkdir -p "$libqb" && cp -L "$libraries/libqb.so.100" "$libqb/"
echo 'Version: 2.0.1' >"$libqb/../libqb.pc"
names_libqb() {
  grep -qE '^libqb +2\.0\.1 .*libqb/lib/\.libs/' <<<"$out" || fail "$last" 'expected the libqb of the build' "$out"
  [[ $out != *'libqb of corosync'* ]] || fail "$last" 'expected one libqb for both sides' "$out"
}
quick=(check --transport=shm --cases=1 --clause='undocumented.abi.*')
call 0 "${quick[@]}" --corosync="$tree"
names_libqb
LD_LIBRARY_PATH=$libqb call 0 "${quick[@]}" --corosync-library-dir="$libqb"
names_libqb
[[ $err != *LD_LIBRARY_PATH* ]] || fail "$last" 'that libqb is loaded' "$err"
test_case 'a libqb in LD_LIBRARY_PATH is tested, unless an option names another'
for service in sim both; do
  LD_LIBRARY_PATH=$libqb call 0 "${quick[@]}" --service=$service
  names_libqb
done
mkdir "$work/broken" && cp "$work/daemon/libqb.so.100" "$work/broken/"
LD_LIBRARY_PATH=$work/broken call 2 "${quick[@]}" --service=sim
says "$work/broken/libqb.so.100"
LD_LIBRARY_PATH=$work/broken call 0 "${quick[@]}" --corosync-library-dir="$libqb"
names_libqb

test_case 'a directory without its library gives 2, unless there is a finding'
mkdir -p "$work/empty" "$work/unbuilt/exec"
cp /usr/sbin/corosync "$work/unbuilt/exec/"
expect 2 'there is no library in ' "$cmapsim" "${quick[@]}" --corosync-library-dir="$libqb:$work/empty"
expect 2 'nor the client loads a library from this directory' "$cmapsim" "${quick[@]}" --corosync-library-dir="$tree/lib/.libs"
mkdir "$work/knet" && cp "$(ldd /usr/sbin/corosync | grep -o '/\S*libknet.so.1')" "$work/knet/"
expect 2 'runs no daemon' "$cmapsim" "${quick[@]}" --service=sim --corosync-library-dir="$work/knet"
expect 2 'there is no libcmap in this directory' "$cmapsim" "${quick[@]}" --corosync="$work/unbuilt"
call 0 "${quick[@]}" --corosync="$work/unbuilt" --service=corosync
call 0 "${quick[@]}" --corosync="$work/unbuilt" --library="$tree"
echo 'int cmap_dec(void) { return 1; }' | gcc -shared -o "$work/wrong.so" -x c - -Wl,--no-as-needed -lcmap
call 1 "${small[@]}" --transport=shm --clause=cmap_dec.decreases --library="$work/wrong.so" \
  --corosync-library-dir="$work/empty"

test_case "the tree's and the directory's libraries are loaded"
call 2 replay --corosync-library-dir="$work/daemon" "$plans/scenarios/whole.yaml"
says "$work/daemon/libqb.so.100"
# cmapsim uses the tree's libcorosync_common: with a broken one, the check fails.
echo 'no library' >"$tree/common_lib/.libs/libcorosync_common.so.4.0.0"
call 2 "${small[@]}" --transport=shm --library="$tree"
says libcorosync_common
call 2 "${live[@]}" --corosync="$work/shared"
says 'there is no daemon in this directory; looked for exec/.libs/corosync'
call 2 "${small[@]}" --library="$work/tree/exec"
says 'there is no libcmap in this directory; looked for lib/.libs/libcmap.so.4'

finish
