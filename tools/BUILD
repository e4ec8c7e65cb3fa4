# This directory has the scripts that build, install and test. It also links the programs, whose
# sources are in commands/, because they find their files relative to this directory.

load("//conformance:defs.bzl", "cmap_client_test", "cmap_conformance_test")
load("//tools/bazel:component.bzl", "NO_SANITIZER", "STATIC_CPP", "cc_binary")

package(default_visibility = ["//visibility:public"])

# What a check of a library starts. The worker brings the files of a world.
FOR_CHECK = [
    "//conformance/targets:live_worker",
    "//fixtures/expectations:corosync_ubsan.txt",
    "//sim/preload/driver:libcmapsim_driver.so",
    "//sim/host:worker",
    "//sim/service/server:corosync",
]

cc_binary(
    name = "cmapsim",
    srcs = ["//tools/commands:cmapsim_main.cc"],
    data = FOR_CHECK + [
        "//conformance/debug:stack_printer",
        "//sim/cluster:first_process",
        "//testing/unit:libcmapsim_cases.so",
        "//testing/unit:libcmapsim_tests.so",
        "//tools/bazel:command_path",
    ],
    # An archive must stand before those that it calls.
    linkopts = ["-lrapidcheck"] + STATIC_CPP,
    deps = [
        "//tools/commands",
        "//tools/commands/link",
    ],
)

cc_binary(
    name = "core_check",
    srcs = ["//tools/commands/core:core_check_main.cc"],
    data = FOR_CHECK,
    deps = ["//tools/commands/core"],
)

# --- As a test of Bazel ------------------------------------------------------

cc_binary(
    name = "conformance_test",
    srcs = ["//tools/commands/core:conformance_test_main.cc"],
    data = FOR_CHECK,
    deps = [
        "//conformance/report/page",
        "//tools/commands/core",
    ],
)

# The program of //conformance:cmap_test.
cc_binary(
    name = "cmap_test",
    srcs = [
        "//tools/commands/core:gtest/cmap_test_main.cc",
        "//tools/commands/core:gtest/gtest_output.cc",
        "//tools/commands/core:gtest/test_pool.cc",
    ],
    data = FOR_CHECK,
    deps = [
        "//tools/commands/core",
        "@system//:gtest",
    ],
)

cc_binary(
    name = "client_test",
    srcs = ["//tools/commands:program/client_test_main.cc"],
    data = ["//sim/preload:libcmapsim_preload.so"],
    deps = ["//tools/commands"],
)

cc_binary(
    name = "cluster_runner",
    srcs = ["//tools/commands:cluster/cluster_runner_main.cc"],
    deps = ["//tools/commands/core"],
)

# The library of this machine, as anybody would check theirs.
cmap_conformance_test(
    name = "installed_library_test",
    shards = 2,
    # Under a sanitizer the library's memory is checked beside its promises, and the installed one
    # has its defects.
    tags = NO_SANITIZER,
)

# The machine's library and daemon at two more seeds. Named like a user's file, the shipped one
# demands its departures of Debian's build.
[cmap_conformance_test(
    name = "installed_build_seed_{}_test".format(seed),
    size = "enormous",
    args = ["--seed={}".format(seed)],
    expectations = expectations,
    service = "both",
    tags = NO_SANITIZER,
) for seed, expectations in {
    13: None,
    22: "//fixtures/expectations:corosync.yaml",
}.items()]

# cmapsim's own service conforms as a real daemon does.
cmap_conformance_test(
    name = "served_library_test",
    size = "large",
    cases = 1000,
    service = "served",
    tags = NO_SANITIZER,
)

# A service that is not corosync, as anybody would judge theirs.
cmap_conformance_test(
    name = "other_service_test",
    cases = 50,
    data = [
        "//fixtures/services",
        "//fixtures/services:cmap_server.py",
    ],
    service_command = "$(rootpath //fixtures/services:cmap_server.py)",
    tags = NO_SANITIZER,
)

# A right client, as anybody would test theirs.
cmap_client_test(
    name = "client_sweep_test",
    size = "small",
    program = "//fixtures/programs/wrong:set_unchecked_right",
    shards = 2,
    tags = NO_SANITIZER,
)

cmap_client_test(
    name = "client_fuzz_test",
    size = "small",
    mode = "fuzz",
    program = "//fixtures/programs/wrong:set_unchecked_right",
    runs = 300,
    tags = NO_SANITIZER,
)

alias(
    name = "bench",
    actual = "//tools/bench",
)

exports_files([
    "check",
    "for_user.sh",
    "install",
    "junit.awk",
    "package",
    "run",
    "setup",
    "test",
])
