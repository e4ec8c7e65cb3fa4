#!/usr/bin/env bash
# Tests the plugin for pytest, and the examples in Python and Rust. Skips Rust without cargo.
set -uo pipefail
# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
examples=$PWD/fixtures/example_project
export PYTHONPATH=$PWD/testing/bindings:$examples/python PYTHONDONTWRITEBYTECODE=1
# Debian's pytest is installed for Debian's Python, which need not be the first in PATH.
python=python3
python3 -c 'import pytest' 2>/dev/null || python=/usr/bin/python3
pytest=("$python" -m pytest -p pytest_cmapsim -p no:cacheprovider -rA)

test_case 'the example in Python'
expect 0 '4 passed' "${pytest[@]}" "$examples/python"

test_case 'each way in which a test of pytest can end'
expect 1 '8 failed, 8 passed, 1 skipped, 2 xfailed' "${pytest[@]}" -s testing/bindings/outcomes.py
! grep 'PASSED.*::test_fails' <<<"$out" || fail 'a test has passed that must fail'
for text in 'assert 100 == 8' 'get_uint32 handle=h1 key=app.limit' 'cmap_initialize' deadlock ZeroDivisionError \
  'never injected' 'on purpose' 'requested too late'; do
  prints "$text"
done
(($(grep -c 'shared fixture is torn down' <<<"$out") == 1)) || fail 'expected one teardown of the shared fixture'

test_case 'the example in Rust'
if cargo --version >/dev/null 2>&1; then
  cp -RL "$examples/rust" "$work/rust"
  printf '%s\n' "libdir=$PWD/testing" 'Name: cmapsim' 'Description: -' 'Version: 0' >"$work/cmapsim.pc"
  export CMAPSIM=$PWD/tools/cmapsim PKG_CONFIG_PATH=$work
  cd "$work/rust" || exit 1
  expect 0 '4 passed' cargo test --offline --test limit
  sed -i 's/Ok(7)/Ok(8)/' tests/limit.rs
  expect 101 '2 passed; 2 failed' cargo test --offline --test limit
  prints 'key=app.limit'
else
  echo 'skipped: cargo is not installed'
fi
finish
