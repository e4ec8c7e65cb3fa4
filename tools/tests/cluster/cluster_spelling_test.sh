#!/usr/bin/env bash
# Tests that harmless commands, and other names of resources, leave the ids of each written plan
# with a finding as they are. The first part (tools/bazel/parts.bzl) has only three plans.
set -uo pipefail

# shellcheck source=tools/tests/cluster/cluster_testing.sh
source tools/tests/cluster/cluster_testing.sh

cp -RL fixtures/clusters "$work/spelt"
chmod -R u+w "$work/spelt"
sed -i 's/\bvip\b/fence-reload-blocked/g' "$work"/spelt/pacemaker/*
words='fence stonith sbd watchdog reboot reload cfgtool corosync.conf quorumtool -e cmapctl -s two_node'
ids() { grep -oP '^\S+ \S+ ! \K[^:]+' <<<"$out" | sort; }

plans=(pacemaker/fence-race.yaml findings/{moving-tie-breaker,two-node-of-three}.yaml)
((${GTEST_SHARD_INDEX:-0} == 0)) ||
  mapfile -t plans < <(cd fixtures/clusters && printf '%s\n' pacemaker/{fence-loop,large-cluster}.yaml findings/{,*/}*.yaml)
for plan in "${plans[@]}"; do
  test_case "$plan"
  # Whether a rare plan shows its defect depends on the build.
  if [[ $plan == findings/rare/* ]] && "$cmapsim" cluster "fixtures/clusters/$plan" >/dev/null 2>&1; then
    continue
  fi
  call 1 cluster "fixtures/clusters/$plan"
  before=$(ids)
  step="  - {run: 'true $words'}"
  if [[ $before == *daemon.growth/* ]]; then # its id ends with the first step of a round
    sed -i "s/^  - {measure:/$step\n&/" "$work/spelt/$plan"
  else
    sed -i "s/^steps:$/&\n$step/" "$work/spelt/$plan"
  fi
  call 1 cluster "$work/spelt/$plan"
  prints 'run: "true fence'
  [[ $(ids) == "$before" ]] || fail "$last" "expected: $before" "got: $(ids)"
done

finish
