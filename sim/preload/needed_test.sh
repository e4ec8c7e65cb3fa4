#!/usr/bin/env bash
# Tests which shared libraries the workers and the preloaded libraries need. One more source in a
# joined directory can add one (`apart` in BUILD files), and nothing else would report that:
# - a worker with libcmap or libqb binds the target's own calls to them;
# - a preloaded library brings what it needs into each program, and into each run's time.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh

# Without the static libcrypto, all of them take SHA-256 from the shared one.
[[ $(g++ -print-file-name=libcrypto.a) == /* ]] && crypto='' || crypto=libcrypto

# needs FILE NAME...: it needs the C library, and otherwise at most these, in any version.
needs() {
  local allowed=" libc libm libdl libpthread libgcc_s ld-linux-x86-64 $crypto ${*:2} " name
  test_case "$1"
  expect 0 '[libc.so' readelf --dynamic "$1"
  while read -r name; do
    [[ $allowed == *" $name "* ]] || fail "$1 needs $name" "expected at most:$allowed"
  done < <(sed -n 's/.*(NEEDED).*\[\(.*\)\.so.*/\1/p' <<<"$out")
}

needs sim/host/worker libstdc++
needs sim/preload/guest_worker libstdc++
needs conformance/targets/live_worker libstdc++
needs conformance/targets/service_shim.so libstdc++
needs testing/unit/libcmapsim_tests.so libstdc++ libyaml-cpp
needs testing/unit/libcmapsim_cases.so libstdc++
# These have a C++ library of their own, which the program does not see.
needs sim/preload/libcmapsim_preload.so
needs sim/preload/driver/libcmapsim_driver.so
needs testing/fuzz/libcmapsim_fuzz_host.so

test_case 'programs find the replacement of std::random_device'
for library in sim/preload/libcmapsim_preload.so testing/fuzz/libcmapsim_fuzz_host.so; do
  expect 0 _ZNSt13random_device9_M_getvalEv nm --dynamic --defined-only "$library"
done

finish
