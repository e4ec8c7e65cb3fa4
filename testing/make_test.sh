#!/usr/bin/env bash
# Builds the example of docs/guides/client_tests.md with make and pkg-config, in the layout of an
# installed cmapsim.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
root=$PWD
prefix=$TEST_TMPDIR/prefix
mkdir -p "$prefix"/{bin,include,lib/pkgconfig} "$TEST_TMPDIR/client"
cp -r testing/include/cmapsim "$prefix/include/"
cp "$(find -L testing -name 'libcmapsim_test.a' | head -n 1)" "$prefix/lib/"
sed "s|@PREFIX@|$prefix|; s|@LIBDIR@|lib|; s|@VERSION@|0|" testing/cmapsim.pc.in >"$prefix/lib/pkgconfig/cmapsim.pc"
ln -s "$root/tools/cmapsim" "$prefix/bin/cmapsim"
cp -L fixtures/example_workspace/client/* "$TEST_TMPDIR/client/"
cd "$TEST_TMPDIR/client" || exit 1
# Without Bazel's variables the command must be found by PATH. The test programs must not write to
# this test's XML file, because some of them fail on purpose.
unset RUNFILES_DIR TEST_SRCDIR XML_OUTPUT_FILE
export PATH=$prefix/bin:$PATH PKG_CONFIG_PATH=$prefix/lib/pkgconfig

test_case "the example's tests pass"
expect 0 '[  PASSED  ] 4 tests.' make -s check
test_case "the example's wrong client fails its test and its sweep"
expect 0 '' make -s busy_test
expect 1 'Which is: 100' ./busy_test
expect 2 'wrong answer' make -s sweep
finish
