#!/usr/bin/env bash
# Tests that tools/dev/dependencies finds a dependency that points the wrong way, and accepts right
# ones.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
dependencies=$PWD/tools/dev/dependencies

# check STATUS TEXT EDGE...: each edge is "FROM TO".
check() {
  test_case "edges: ${*:3}"
  printf '%s\n' "${@:3}" | grep . >"$work/edges"
  expect "$1" "$2" "$dependencies" "$work/edges"
}

check 0 '' 'sim/host/tasks/tasks.cc sim/service/cmap/service.h' 'conformance/judge/judge.h sim/plan/plan.h'
check 0 '' 'tools/commands/cmapsim_main.cc conformance/search/runner.h' 'sim/service/cmap/store.cc sim/service/cmap/rules.h'
check 0 '' 'conformance/report/table.cc conformance/report/page/page.h' 'sim/core/time.cc tools/bazel/standard.h'
check 1 'conformance/judge may not use sim/service/cmap' 'conformance/judge/judge.cc sim/service/cmap/store.h'
check 1 'sim/plan/plan.h includes sim/host/clock.h' 'sim/plan/plan.h sim/host/clock.h'
check 0 '' 'sim/world/world.cc sim/world/kernel/shared/memory.h'
check 1 'tools may not use sim/world/kernel/shared' 'tools/commands/run.cc sim/world/kernel/shared/memory.h'
check 1 'conformance/report may not use conformance/cluster' 'conformance/report/junit.cc conformance/cluster/judge/spec/clauses.h'
check 1 'tools/commands/core may not use tools' 'tools/commands/core/check_run.cc tools/commands/cluster/searches.h'
check 1 'is in no component' 'conformance/new/thing.cc sim/core/time.h'
check 1 'no edges'

finish
