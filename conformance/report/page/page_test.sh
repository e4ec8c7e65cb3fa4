#!/usr/bin/env bash
# Tests the modules of the page, and the one script that is made from them.
set -euo pipefail
cd "$(dirname "$0")"

# Checks the whole script: a name that two modules use is an error.
sed -n '/^<script type="module">$/,/^<\/script>$/p' page.html | sed '1d;$d' >"$TEST_TMPDIR/all.mjs"
[[ -s $TEST_TMPDIR/all.mjs ]]
node --check "$TEST_TMPDIR/all.mjs"
if grep -nE '^(import|export) ' "$TEST_TMPDIR/all.mjs"; then exit 1; fi
node --test commands_test.mjs filter_test.mjs trace_test.mjs
