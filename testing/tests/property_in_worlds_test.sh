#!/usr/bin/env bash
# Tests that CMAPSIM_ENGINE=world moves properties to worlds, where they have the same verdicts.
set -uo pipefail
# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
unset XML_OUTPUT_FILE
export RC_PARAMS=seed=1

CMAPSIM_ENGINE=world expect 0 'virtual host: 0; in worlds: 100, because CMAPSIM_ENGINE is set to world' \
  testing/property_test --gtest_filter='Property.*:Faults.InterruptAWait'
CMAPSIM_ENGINE=wrld expect 2 'unknown engine' testing/property_test
finish
