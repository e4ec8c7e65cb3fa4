#!/usr/bin/env bash
# What the tests of cmapsim-cc share: an installation of it, which is first in PATH.
# shellcheck source=testing/tests/fuzz_testing.sh
source testing/tests/fuzz_testing.sh
prefix="$work/a prefix"
install -D -t "$prefix/bin" testing/cc/cmapsim-cc
ln -s cmapsim-cc "$prefix/bin/cmapsim-c++"
install -D -t "$prefix/lib/cmapsim/sim/fuzz" testing/fuzz/*.so testing/libcmapsim_{start,target}.a testing/cc/kept.ld
install -D -t "$prefix/lib/cmapsim/conformance/debug" conformance/debug/stack_printer
install -t "$prefix/lib" testing/libcmapsim_fuzz.a
cp -RL testing/include "$prefix"
PATH=$prefix/bin:$PATH
# shellcheck disable=SC2034 # for who sources it
from=$PWD/fixtures/fuzz
