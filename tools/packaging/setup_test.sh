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
((failures == 0))
