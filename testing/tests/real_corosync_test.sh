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
tools/cmapsim run --corosync -- testing/real_corosync_tests --gtest_filter='Real.*' || exit
cat >"$TEST_TMPDIR/two.conf" <<'END'
totem {
  version: 2
  cluster_name: two
  transport: udpu
}
quorum {
  provider: corosync_votequorum
}
nodelist {
  node {
    nodeid: 1
    ring0_addr: 10.0.0.1
  }
  node {
    nodeid: 2
    ring0_addr: 10.0.0.2
  }
}
END
exec tools/cmapsim run --corosync --config="$TEST_TMPDIR/two.conf" -- testing/real_corosync_tests --gtest_filter='TwoNodes.*'
