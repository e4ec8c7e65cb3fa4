#!/usr/bin/env bash
# Tests that each way of running refuses to judge if a file of cmapsim does not export a function
# that it is to intercept.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh

root=$work/root
mkdir "$root"
cp -RL conformance fixtures sim testing tools "$root/"
chmod -R u+w "$root"
cmapsim=$root/tools/cmapsim

# refuses FILE COMMAND...: the command passes, and refuses once FILE has lost one function.
refuses() {
  local file=$1 name=timerfd_settime
  [[ $file != *shim* ]] || name=qb_ipcs_event_sendv
  ends 0 "${@:2}"
  LC_ALL=C sed -i "s/$name\x00/${name%?}_\x00/g" "$root/$file"
  ends 2 "${@:2}"
  says "$file does not export 1 of the "
  says "such as $name,"
  cp "$file" "$root/$file"

  # The check knows each function of C that the file exports.
  [[ $file == *.so ]] || return 0
  local exported
  exported=$(nm -D --defined-only "$file" | awk '$2 == "T" && $3 !~ /^(_Z|__wrap_|__sanitizer_|cmapsim_|_init$|_fini$)/' | wc -l)
  says "of the $exported functions"
}

test_case 'each file must export all functions that it intercepts'
replay=("$cmapsim" replay fixtures/plans/scenarios/event-after-a-day.yaml)
refuses sim/host/worker "${replay[@]}"
refuses sim/preload/guest_worker "${replay[@]}"
refuses conformance/targets/live_worker "${replay[@]}" --service=corosync
refuses conformance/targets/service_shim.so "${replay[@]}" --service=corosync
refuses sim/preload/driver/libcmapsim_driver.so "${replay[@]}" --driver='python3 fixtures/drivers/driver.py'
refuses sim/preload/libcmapsim_preload.so "$cmapsim" run -- true

one_test='#include <cmapsim/test.h>
static void body(void* context) { (void)context; }
int main(void) { return !cmapsim_run("body", body, 0)->passed; }'
gcc -Itesting/include -o "$work/tests" -x c <(echo "$one_test") -x none testing/libcmapsim_test.a || exit 1
refuses testing/unit/libcmapsim_tests.so env CMAPSIM="$cmapsim" "$work/tests"

gcc -Itesting/include -o "$work/target" fixtures/fuzz/values.c testing/libcmapsim_fuzz{,_main}.a \
  -L"$root/testing/fuzz" -lcmapsim_fuzz_host -Wl,-rpath,"$root/testing/fuzz" -lcmap || exit 1
refuses testing/fuzz/libcmapsim_fuzz_host.so "$work/target" fixtures/stored/fuzz

test_case 'a linker has hidden the functions, as GNU ld does with --exclude-libs,ALL, or given them versions'
for way in linked:sweep linked:fuzz versioned:sweep; do
  cp "sim/preload/wrongly_${way%:*}.so" "$root/sim/preload/libcmapsim_preload.so"
  call 2 "${way#*:}" --output="$work/findings" -- corosync-cmapctl -g totem.version
  says 'libcmapsim_preload.so does not export'
done

finish
