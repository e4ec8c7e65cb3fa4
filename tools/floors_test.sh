#!/usr/bin/env bash
# Tests that tools/floors finds a dependency that points the wrong way, and accepts right ones.
set -uo pipefail

# shellcheck source=tools/run_testing.sh
source tools/run_testing.sh
floors=$PWD/tools/floors

# check STATUS TEXT EDGE...: each edge is "FROM TO".
check() {
  local edge
  for edge in "${@:3}"; do
    printf '<rule class="cc_library" name="%s">\n' "${edge% *}"
    printf '<rule-input name="%s"/>\n</rule>\n' "${edge#* }"
  done >"$work/edges"
  expect "$1" "$2" "$floors" "$work/edges"
}

check 0 '' '//sim/host:virtual_host //sim/cmap:cmap' '//conformance/judge:judge //sim/plan:plan'
check 0 '' '//tools:cmapsim //conformance/search:runner' '//sim/cmap:store //sim/cmap:rules'
check 0 '' '//conformance/report:report //conformance/report/page:texts' '//sim/core:time @system//:fmt'
check 0 '' '//sim/core:time //tools/bazel:standard' '//conformance/judge:judge //tools/bazel:standard'
check 1 'conformance/judge may not use sim/cmap' '//conformance/judge:judge //sim/cmap:store'
check 1 '//sim/plan:plan uses //sim/host:injector' '//sim/plan:plan //sim/host:injector'
check 1 'is on no floor' '//conformance/new:thing //sim/core:time'
check 1 'no edges'

finish
