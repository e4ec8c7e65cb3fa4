#!/usr/bin/env bash
# Tests what a test program loads when it starts, and that it leaves no directory if it is killed.
set -uo pipefail
# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh

test_case 'the command starts without the libraries that most runs do not need'
ends 0 readelf --dynamic "$cmapsim"
prints libc.so.6
! grep -E 'lib(bz2|dw|fmt|lzma|nettle|seccomp|stdc\+\+|yaml-cpp|zstd)\.so' <<<"$out" ||
  fail 'the command links these libraries; add the new functions to tools/commands/link'

test_case 'the library for tests exports none of its own C++ names'
ends 0 nm --dynamic --defined-only --extern-only testing/unit/libcmapsim_tests.so
prints _ZNSt13random_device9_M_getvalEv
# Despite the version script, gold exports the members of std::string that libstdc++.so has too.
names=$(grep ' _Z' <<<"$out" | grep -vE '_ZNK?St(13random_device|7__cxx1112basic_string)')
[[ -z $names ]] || fail "$(head -n 5 <<<"$names")"

gcc -o "$work/tests" -Itesting/include testing/tests/limited.c "$(find -L testing -name libcmapsim_test.a | head -n 1)" ||
  exit 1
# kill_test GENERATION: starts an endless test where the sandbox gets no namespaces, and so no
# /dev/shm of its own. Kills the first process or one of its descendants, and lists /dev/shm.
# shellcheck disable=SC2317 # called by its name
kill_test() {
  local victim i
  mount -t tmpfs tmpfs /dev/shm && echo 0 >/proc/sys/user/max_user_namespaces || return
  setpriv --bounding-set=-all --inh-caps=-all "$work/tests" unit holds 1 &
  victim=$!
  until compgen -G '/dev/shm/cmapsim-*/*' >/dev/null; do
    kill -0 $! || return
    sleep 0.01
  done
  for ((i = 0; i < $1; ++i)); do victim=$(pgrep --parent "$victim") || return; done
  kill -KILL "$victim"
  # The directory is removed after the process has ended. The limit only serves the message.
  for ((i = 0; i < 3000; ++i)); do
    compgen -G '/dev/shm/*' >/dev/null || return 0
    sleep 0.01
  done
  ls /dev/shm && return 1
}
export -f kill_test
export work
isolated=(unshare --map-root-user --mount bash -c)

test_case 'the command is killed'
ends 0 "${isolated[@]}" 'kill_test 0'
test_case "the test program is killed, which is the child of the sandbox's keeper and launcher"
ends 0 "${isolated[@]}" 'kill_test 3'
test_case 'a test program without a sandbox is killed'
CMAPSIM_NO_FORK=1 ends 0 "${isolated[@]}" 'kill_test 0'
finish
