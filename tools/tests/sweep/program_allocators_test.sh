#!/usr/bin/env bash
# Tests that a sweep injects allocation faults under gcc's ASan, and that it never counts a fault as
# tested that it cannot inject.
set -uo pipefail

# shellcheck source=tools/tests/run_testing.sh
source tools/tests/run_testing.sh
source=fixtures/programs/others/allocates.cc

build() { "$@" -g -o "$work/program" $source -lcmap || exit 1; }
sweep() { search "$1" "$2" sweep --jobs=1 "${@:3}"; }

test_case "gcc's ASan: each way to allocate gets faults, and a correct program passes"
build g++ -fsanitize=address -fno-pie -no-pie
sweep 1 '5 findings' --faults='host.*al[il]*' -- "$work/program" unchecked
cp -R "$work/findings" "$work/earlier"
sweep 0 'no finding' --faults='host.*al[il]*' -- "$work/program"

test_case "clang's ASan: no allocation fault can be injected"
build clang++ -fsanitize=address -no-pie
why='selects faults that cannot be injected, because program defines malloc itself'
sweep 2 "--faults $why" --faults='host.malloc*' -- "$work/program"
sweep 2 "--faults $why" --faults='host.[cm]*ENOMEM*' -- sh -c "$work/program; exit \$?"
sweep 2 "--again $why" --again="$(dirname "$(find "$work/earlier" -name plan.yaml | head -n 1)")" -- "$work/program" unchecked
sweep 0 'no finding' --faults='host.socket.errno*' -- "$work/program"
sweep 0 'not tested: host.malloc.errno, host.calloc.errno' --shard=1/20 -- "$work/program"
search 0 'faults were not tested' fuzz --runs=4 -- "$work/program"

test_case 'ThreadSanitizer: no host fault can be injected, also behind a script'
build g++ -fsanitize=thread
sweep 0 'not tested: host.*' --shard=1/20 -- sh -c "$work/program; exit \$?"
sweep 2 'selects faults that cannot be injected' --faults='*.errno*' -- "$work/program"

finish
