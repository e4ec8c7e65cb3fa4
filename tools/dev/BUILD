# This directory has the scripts of maintainers.

load("@rules_shell//shell:sh_test.bzl", "sh_test")
load("//tools/bazel:component.bzl", "LIVE", "NO_SANITIZER", "cc_binary")

CORE_PROGRAMS = [
    "//tools:conformance_test",
    "//tools:core_check",
]

exports_files([
    "matrix",
    "mutation",
    "seeds",
])

[sh_test(
    name = script + "_test",
    size = "small",
    srcs = [script + "_test.sh"],
    data = [
        script,
        "compile_commands",
        "dependencies.txt",
        "//tools/tests:run_testing.sh",
    ],
) for script in [
    "dependencies",
    "prose",
    "tidy",
]]

sh_test(
    name = "daemons_test",
    size = "small",
    srcs = ["wrong_daemons/daemons_test.sh"],
    data = glob([
        "wrong_daemons/*.jsonl",
        "wrong_daemons/*.py",
        "wrong_daemons/*.yaml",
    ]),
)

sh_test(
    name = "corrections_test",
    size = "small",
    srcs = ["corrected/corrections_test.sh"],
    data = glob([
        "corrected/*.py",
        "corrected/**/*.yaml",
    ]) + [
        "wrong_daemons/table.py",
        "//docs:corosync/findings-corosync.md",
        "//fixtures/clusters",
        "//fixtures/expectations:corosync.yaml",
        "//fixtures/expectations:corosync_cluster.yaml",
        "//fixtures/plans",
    ],
)

# The sources of programs and clusters that a user's cmap_conformance_test would compile.
genquery(
    name = "beyond_core",
    expression = "filter('^//(sim/cluster|conformance/(cluster|compare|programs)|tools/commands:)', deps({}))".format(
        " + ".join(CORE_PROGRAMS),
    ),
    scope = CORE_PROGRAMS,
)

sh_test(
    name = "core_test",
    size = "small",
    srcs = ["core_test.sh"],
    data = [
        ":beyond_core",
        "//tools:check",
        "//tools:cmapsim",
        "//tools:core_check",
        "//tools:junit.awk",
        "//tools:run",
        "//tools:test",
        "//tools/tests:run_testing.sh",
        "@system//:libcmap",
    ],
    tags = ["no-asan"],
)

cc_binary(
    name = "write_baseline",
    srcs = ["baseline.cc"],
    data = ["//sim/host:worker"],
    deps = ["//tools/commands"],
)

sh_test(
    name = "baseline_test",
    srcs = ["baseline_test.sh"],
    data = LIVE + [
        "baseline",
        ":write_baseline",
        "//fixtures/wrong:same_handle.so",
        "//tools:cmapsim",
        "//tools/tests:run_testing.sh",
    ],
    tags = NO_SANITIZER,
)
