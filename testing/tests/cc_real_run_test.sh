#!/usr/bin/env bash
# Tests that no program of cmapsim-cc runs for real by mistake.
set -uo pipefail
# shellcheck source=testing/tests/cc_testing.sh
source testing/tests/cc_testing.sh
cd "$work" || exit 1

library=(-DLIBRARY -shared -fPIC "$from/indirect.c" -lcmap)
gcc -o libplain.so "${library[@]}" && gcc -DEARLY -o libearly.so "${library[@]}" &&
  cmapsim-cc -o libplugin.so "${library[@]}" &&
  cmapsim-cc -DLINKED -o linked "$from/indirect.c" ./libplain.so &&
  cmapsim-cc -DLOADS -o loads "$from/indirect.c" || exit 1

test_case 'the options of a search end a program that is no fuzzer before its main'
for option in -runs=10 -max_total_time=1; do
  ends 2 ./linked -seed=1 $option
  prints_just ''
  says "was given $option, but it is not a working fuzzer: it calls corosync only through ./libplain.so, which was not built with cmapsim-cc"
done
ends 2 ./loads ./libplugin.so -runs=10
prints_just ''
says 'If a plug-in calls corosync'

test_case 'without such options, it runs until it connects'
ends 3 ./loads ./missing.so -- -runs=10
while read -r program argument reason; do
  ends 2 "$program" "$argument"
  prints 'main has 1 arguments'
  says "tried to connect to this machine's real corosync, but it is not a working fuzzer"
  says "$reason"
  run 0 -- "$program" "$argument"
done <<'END'
./linked corpus Build that library with cmapsim-cc
./loads ./libplugin.so ./libplugin.so, which it loaded with dlopen
./loads libcmap.so.4 not through dlsym
END

test_case "the guard covers each of corosync's services"
gcc -shared -fPIC -Dmain=connects -o libconnects.so "$from/connects.c" -lcpg -lquorum -lvotequorum -lcfg &&
  cmapsim-cc -o connects -x c - -x none ./libconnects.so <<<'int connects(int, char**);
    int main(int count, char** words) { return connects(count, words); }' || exit 1
for service in cpg quorum votequorum cfg; do
  # This is not a world, but a sandbox that would stop the connection if the guard did not.
  run 2 --env=CMAPSIM_TESTS=1 -- env -u LD_PRELOAD ./connects "$service"
  says "tried to connect to this machine's real corosync"
done

test_case 'what the message advises makes a fuzzer'
cmapsim-cc -DLOADS -o advised "$from/indirect.c" -Wl,--no-as-needed ./libplugin.so || exit 1
fuzz 0 advised 100 -- ./libplugin.so

test_case "the constructor of a library runs before cmapsim's own, in a fuzzer too"
cmapsim-cc -o early "$from/indirect.c" -Wl,--no-as-needed ./libearly.so -lcmap || exit 1
fuzz 2 early 100
says 'not in a constructor'
LD_PRELOAD=./libearly.so ends 2 ./loads
says 'not a working fuzzer'

finish
