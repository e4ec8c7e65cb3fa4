# This directory has the main functions of the commands, and the scripts that build, install and
# test.

load("//conformance:defs.bzl", "cmap_client_test", "cmap_conformance_test")
load("//tools/bazel:component.bzl", "NO_SANITIZER", "cc_binary", "cc_library", "cc_test")

package(default_visibility = ["//visibility:public"])

# What a check of a library starts. The worker brings the files of a world.
FOR_CHECK = [
    "//conformance/targets:live_worker",
    "//fixtures/expectations:corosync_ubsan.txt",
    "//sim/preload/driver:libcmapsim_driver.so",
    "//sim/host:worker",
    "//sim/service/server:corosync",
]

cc_library(
    name = "command_main",
    srcs = ["command_main.cc"],
    hdrs = ["command_main.h"],
    deps = [":for_bazel"],
)

cc_binary(
    name = "cmapsim",
    srcs = ["cmapsim.cc"],
    data = FOR_CHECK + [
        "//conformance/debug:stack_printer",
        "//sim/cluster:first_process",
        "//testing/unit:libcmapsim_cases.so",
        "//testing/unit:libcmapsim_tests.so",
        "//tools/bazel:command_path",
    ],
    deps = [
        ":command_main",
        "//tools/commands",
    ],
)

cc_binary(
    name = "core_check",
    srcs = ["core_check.cc"],
    data = FOR_CHECK,
    deps = [":command_main"],
)

# --- As a test of Bazel ------------------------------------------------------

cc_library(
    name = "for_bazel",
    srcs = ["bazel_variables.cc"],
    hdrs = ["bazel_variables.h"],
    deps = ["//tools/commands/core"],
)

cc_test(
    name = "bazel_variables_test",
    srcs = ["bazel_variables_test.cc"],
    deps = [
        ":for_bazel",
        "@system//:gtest_main",
    ],
)

cc_binary(
    name = "conformance_test",
    srcs = ["conformance_test_main.cc"],
    data = FOR_CHECK,
    deps = [
        ":for_bazel",
        "//conformance/report/page",
    ],
)

# The program of //conformance:cmap_test.
cc_binary(
    name = "cmap_test",
    srcs = [
        "cmap_test_main.cc",
        "gtest_output.cc",
        "gtest_output.h",
    ],
    data = FOR_CHECK,
    deps = [
        ":for_bazel",
        "@system//:gtest",
    ],
)

cc_binary(
    name = "client_test",
    srcs = ["client_test_main.cc"],
    data = ["//sim/preload:libcmapsim_preload.so"],
    deps = [
        ":for_bazel",
        "//tools/commands",
    ],
)

cc_binary(
    name = "cluster_runner",
    srcs = ["cluster_runner_main.cc"],
    deps = [":for_bazel"],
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
