#!/usr/bin/env bash
# Tests what tools/setup asks apt for on a machine without any of its packages, and what the scripts
# of packages then find. The apt-get here only writes this down.
set -uo pipefail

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
PATH=$TEST_TMPDIR/bin:$PATH

failures=0
expect() { # PATTERN
  # shellcheck disable=SC2053 # it is a glob
  [[ $(<"$SAID") == $1 ]] && return
  echo "FAILED: expected $1, got: $(<"$SAID")"
  failures=$((failures + 1))
}
tools/setup
expect '*--no-remove* bazel-bootstrap * corosync *'
expect '!(*chromium*|*clang*|*nodejs*)'
expect '*runs deb-systemd-helper update-state corosync.service*runs update-rc.d corosync defaults-disabled'
tools/setup core
expect '* jq *'
expect '!(*pacemaker*|*pcs*|*nodejs*)'
tools/setup tests lint
expect '* clang * nodejs *'
expect '!(*chromium*)'
tools/setup browser
expect '* chromium-headless-shell *'

# Another processor is refused before apt is asked.
printf '#!/bin/sh\necho aarch64\n' >"$TEST_TMPDIR/bin/uname" && chmod +x "$TEST_TMPDIR/bin/uname"
{ tools/setup 2>&1; echo "status $?"; } >"$SAID"
expect '*aarch64*only on x86-64*status 2'
rm "$TEST_TMPDIR/bin/uname"

# Without apt, it goes on if the files are there, and otherwise names those that are missing.
other=$TEST_TMPDIR/other
mkdir "$other"
for name in as awk bash bazel g++ ld uname; do ln -s "$(command -v "$name")" "$other/"; done
{ PATH=$other tools/setup 2>&1; echo "status $?"; } >"$SAID"
expect 'status 0'
rm "$other"/{bazel,g++}
printf '#!/bin/bash\n[[ $* != *-l:libcrypto.a ]] && exec %s "$@"\n' \
  "$(command -v g++)" >"$other/g++" && chmod +x "$other/g++"
{ PATH=$other tools/setup 2>&1; echo "status $?"; } >"$SAID"
expect $'*has no apt*:\n  bazel, *bazel-bootstrap\n  libcrypto.a, *libssl-dev\nstatus 2'

# The manual lists each file that a build needs.
while read -r file; do
  grep -qF "\`$file\`" docs/guides/install.md && continue
  echo "FAILED: docs/guides/install.md does not list $file"
  failures=$((failures + 1))
done < <(sed -n '/^needs=(/,/^)/p' tools/setup | grep -v '#' | grep -oP ':\K[^: ]+')
((failures == 0))
