# This directory has programs that print the same on Linux and in a world, and one that takes a
# feature of Linux away. virtual_host_test runs their sections on the virtual host too.

load("@rules_cc//cc:defs.bzl", "cc_binary", "cc_library")
load("//tools/bazel:component.bzl", "NO_SANITIZER", "cc_test")

exports_files(["sockets_test_program.py"])

HEADERS = glob(["*.h"])

[cc_binary(
    name = source[:-3],
    testonly = 1,
    srcs = [source] + HEADERS,
    copts = ["-fno-sanitize=all"],
    linkopts = [
        "-fno-sanitize=all",
        "-pthread",
    ],
    visibility = [
        "//testing:__pkg__",
        "//tools:__subpackages__",
    ],
    deps = ["@system//:seccomp"] if source == "without_dispatch.cc" else [],
) for source in glob(
    ["*.cc"],
    exclude = ["*_test.cc"],
)]

# The virtual host has no network and no other processes, so it lacks the calls of the others.
WITH_SECTIONS = [
    "calls",
    "descriptors",
    "threads",
]

[cc_library(
    name = name + "_sections",
    testonly = 1,
    srcs = [name + "_test_program.cc"] + HEADERS,
    local_defines = ["main=main_of_" + name],
    alwayslink = 1,
) for name in WITH_SECTIONS]

cc_test(
    name = "virtual_host_test",
    size = "small",
    srcs = ["virtual_host_test.cc"] + HEADERS,
    # Exported, as in the worker: only so does a definition interpose.
    linkopts = ["-rdynamic"],
    linkstatic = 1,
    tags = NO_SANITIZER,
    deps = [name + "_sections" for name in WITH_SECTIONS] + [
        "//sim/host:without_allocation",
        "@system//:gtest_main",
    ],
)
