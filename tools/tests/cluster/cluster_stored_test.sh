#!/usr/bin/env bash
# Runs the plans with pacemaker that an earlier version wrote or read (fixtures/stored).
# tools/tests/all/stored_files_test.sh opens the other files.
set -uo pipefail

# shellcheck source=tools/tests/cluster/cluster_testing.sh
source tools/tests/cluster/cluster_testing.sh
stored=$PWD/fixtures/stored

test_case 'a stored plan with pacemaker'
call 0 cluster "$stored/pacemaker/plan.yaml"
in_order 'vip starts on beta' 'alpha | role = shop' 'vip stops on beta' 'vip starts on beta' \
  'beta fences alpha: reboot, with sbd'

test_case 'the stored plans of a table'
# The plans of a table name the directory in which it was made.
for row in alpha-dies beta-is-cut-off; do
  sed "s|/srv/shop|$stored/table|" "$stored/table/$row.yaml" >"$work/$row.yaml"
done
call 0 cluster "$work/alpha-dies.yaml"
in_order 'kill: alpha' 'beta fences alpha' 'vip starts on beta'
call 1 cluster "$work/beta-is-cut-off.yaml"
in_order 'cut: beta' '! fencing.all-off/race'

finish
