#!/usr/bin/env bash
# Runs tests of cmapsim/test.h beside the real corosync.
set -uo pipefail
if ! PATH=$PATH:/usr/sbin command -v corosync >/dev/null; then
  echo 'SKIPPED: there is no corosync; install the package corosync'
  exit 0
fi
exec tools/cmapsim run --corosync -- testing/real_corosync_tests
