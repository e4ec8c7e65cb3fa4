#!/usr/bin/env bash
# Runs tests of cmapsim/test.h beside the real corosync.
set -uo pipefail
if ! PATH=$PATH:/usr/sbin command -v corosync >/dev/null; then
  echo 'SKIPPED: there is no corosync; install the package corosync'
  exit 0
fi
said=$(tools/cmapsim run --real-limit=1m -- testing/real_corosync_tests --gtest_list_tests 2>&1)
if [[ $said != *'note: --real-limit has no effect'* ]]; then
  echo "FAILED: a limit is ignored without a note: $said"
  exit 1
fi
exec tools/cmapsim run --corosync -- testing/real_corosync_tests
