#!/usr/bin/env bash
# Builds and installs this tree as a new user does, in one place of tools/dev/machines. It then runs
# a check, a sweep, a fuzz target, and a program with libFuzzer and with AFL++. All but the check
# must find their defects.
set -uo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
TEST_TMPDIR=$PWD
# shellcheck source=tools/tests/run_testing.sh
source "$root/tools/tests/run_testing.sh"

# What intercepts calls is built as usual. The rest only computes, and is not optimised.
cat >"$root/.bazelrc.user" <<'END'
build --config=werror
build --per_file_copt=//(conformance|tools)[/:].*,-//conformance/targets[/:].*@-O0
END
trap '(cd "$root" && bazel shutdown)' EXIT
expect 0 'export PATH=' "$root/tools/install" --prefix="$HOME/.local"
((failures == 0)) || finish
eval "$(grep '^  export ' <<<"$out")"

expect 0 'no difference in 100 cases' cmapsim check --cases=100
gcc -g -DWRONG -o careless "$root/fixtures/programs/others/dumps_coverage.c" -lcmap
expect 1 'finding: crash' cmapsim sweep -- ./careless
read -ra flags < <(pkg-config --cflags --libs cmapsim-fuzz libcmap)
clang -g -fsanitize=fuzzer,address -DWRONG -o fuzzer "$root"/fixtures/example_workspace/fuzz/*.c "${flags[@]}"
expect 77 'expected: limit.value' timeout 600 ./fuzzer -seed=1 -runs=200000
cmapsim-cc -DWRONG -o nodes "$root/fixtures/example_workspace/program/nodes.c" -lcmap
expect 1 'stack-buffer-overflow' timeout 600 ./nodes -seed=1 -runs=200000

CMAPSIM_FUZZ_ENGINE=afl cmapsim-cc -DWRONG -o nodes_afl "$root/fixtures/example_workspace/program/nodes.c" -lcmap
mkdir seeds
expect 0 'wrote a seed input' env CMAPSIM_FUZZ_WRITE_SEED=seeds/first ./nodes_afl
export AFL_NO_UI=1 AFL_SKIP_CPUFREQ=1 AFL_NO_AFFINITY=1 AFL_I_DONT_CARE_ABOUT_MISSING_CRASHES=1
AFL_BENCH_UNTIL_CRASH=1 ends 0 afl-fuzz -s 1 -G 138 -t 5000 -V 600 -i seeds -o found -- ./nodes_afl @@
expect 1 'stack-buffer-overflow' ./nodes_afl found/default/crashes/id*
finish
