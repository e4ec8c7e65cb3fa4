#!/usr/bin/env bash
# Tests that the core stands alone: what its programs depend on, and what tools/check builds and
# tools/test installs for it. The bazel and the tools/setup here only write down their arguments.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh

test_case 'the core depends on nothing else'
ends 0 cat tools/dev/beyond_core
prints_just ''

tree=$work/tree
mkdir -p "$work/bin" "$tree/tools/tests/check"
cp tools/{check,junit.awk,run,test} "$tree/tools/"
touch "$tree/tools/tests/check/terminal_test.sh"
ln -s "$PWD" "$tree/bazel-bin"
printf '#!/bin/sh\necho "bazel $*" >&2\n' >"$work/bin/bazel"
printf '#!/bin/sh\necho "setup [$*]" >&2\n' >"$tree/tools/setup"
chmod +x "$work/bin/bazel" "$tree/tools/setup"
PATH=$work/bin:$PATH

test_case 'a plain check needs only the core, and gives the results of the whole command'
check=(--service=sim --transport=shm --clause='cmap_get.*' --cases=200 --findings="$work/findings")
ends 0 "$tree/tools/check" "${check[@]}" --json="$work/core.json"
says ' //tools:core_check'
call 0 check "${check[@]}" --json="$work/whole.json"
for name in core whole; do jq 'map(del(.identity, .wall))' "$work/$name.json" >"$work/$name"; done
same_files 'the two programs differ' "$work/core" "$work/whole"
# In a test, printed commands would begin with "cmapsim".
ends 0 env -u TEST_TMPDIR "$tree/tools/check" "${check[@]}"
prints "again: $tree/tools/run check "
ends 2 tools/core_check check --cluster
says 'use tools/check or the full cmapsim command'

test_case 'all else builds the whole command, and says why'
ends 0 "$tree/tools/check" "${check[@]}" --baseline "$work/core.json"
says 'Building all of cmapsim, which --baseline needs'
says ' //tools:cmapsim'
prints '0 newly failing'
ends 0 "$tree/tools/check" --cluster --help
says ' //tools:cmapsim'
ends 0 "$tree/tools/run" explain cmap_get.value
says ' //tools:cmapsim'

test_case 'tools/test installs only what the named tests need'
# installs WORDS TARGET...
installs() {
  out=$("$tree/tools/test" "${@:2}" 2>&1)
  prints "setup [$1]"
}
installs core //sim/... //conformance/judge:all //tools/tests:terminal_test
installs 'core pages' //conformance/report/...
installs tests //sim/... //tools/tests:cluster_test
installs tests //conformance/...
installs tests
installs 'tests machines' --all

test_case 'tools/test counts the clauses that a target does not have apart from what could not run'
cat >"$work/test.xml" <<'END'
<testsuite name="t"><properties><property name="library" value="l"/></properties>
<testcase classname="t" name="a"/>
<testcase classname="t" name="b"><skipped message="skipped: not offered: the statistics"/></testcase>
<testcase classname="t" name="c"><skipped message="inconclusive: saw nothing"/></testcase>
</testsuite><testsuite name="not done">
<testcase classname="t" name="live"><skipped message="live: skipped: no corosync found"/></testcase>
</testsuite>
END
cat >"$work/bin/bazel" <<END
#!/bin/bash
[[ \$* =~ json_file=([^ ]*) ]]
echo '{"id": {"testResult": {"label": "//t"}}, "testResult": {"status": "PASSED",
  "testActionOutput": [{"name": "test.xml", "uri": "file://$work/test.xml"},
    {"name": "test.log", "uri": "file://$work/test.log"}]}}' >"\${BASH_REMATCH[1]}"
END
ends 0 "$tree/tools/test"
prints 'Counted separately: 1 clause '
prints 'SKIPPED 1 case: inconclusive: saw nothing'
prints $'\nSKIPPED 1 case: no corosync found\n1 passed, 0 failed, 2 skipped'

test_case 'a script that has skipped a part has not passed'
echo '<testsuite name="t"><testcase name="t"></testcase></testsuite>' >"$work/test.xml"
echo '3 commands, 0 failures' >"$work/test.log"
expect 0 '1 passed, 0 failed, 0 skipped' "$tree/tools/test"
echo 'SKIPPED the rest: install the package corosync' >>"$work/test.log"
expect 2 'SKIPPED 1 case: the rest: install the package corosync' "$tree/tools/test"
prints $'nothing was tested.\n0 passed, 0 failed, 1 skipped'

finish
