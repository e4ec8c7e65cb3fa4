#!/usr/bin/env bash
# Tests that the status of a fuzzer of cmapsim-cc is true: a right program is not blamed, and nothing
# passes without evidence.
set -uo pipefail
# shellcheck source=testing/cc_testing.sh
source testing/cc_testing.sh
cd "$work" || exit 1
# The symbolizer would take most of the time.
export ASAN_OPTIONS=symbolize=0

# A deliberate end is a finding unless an allocation has failed.
read -ra glib < <(pkg-config --cflags --libs glib-2.0)
cmapsim-c++ -std=c++20 -o gives_up "$from/gives_up.cc" -lcmap "${glib[@]}" || exit 1
fuzz 77 gives_up 5000 -- unchecked
says 'std::logic_error'
mv crash lacks-memory
for way in bad-alloc g-error trap raise cleans-up; do
  ends 0 ./gives_up lacks-memory lacks-memory -- $way
  fuzz 77 gives_up 0 -- always-$way
done

# A wait is a deadlock unless a handler can end it.
fuzz 0 gives_up 100 -- waits-for-handler
for way in waits-{for-crash,for-mutex,for-condition,after-term,blocked}; do
  fuzz 77 gives_up 0 -- "$way"
  says 'cmapsim: deadlock:'
done

finish
