# This directory has the promises of CMAP, and what generates, runs, judges and reports their tests.

load("@rules_shell//shell:sh_test.bzl", "sh_test")
load("//tools/bazel:component.bzl", "NO_SANITIZER")

exports_files([
    "README.md",
    "defs.bzl",
])

# The conformance suite as tests of GoogleTest, for the machine's libcmap and corosync. It is never
# cached, because Bazel does not notice a change of a build that --test_arg names.
sh_test(
    name = "cmap_test",
    size = "large",
    srcs = ["//tools:cmap_test"],
    data = [
        "@system//:corosync_daemon",
        "@system//:libcmap",
    ],
    # It uses all processors, so Bazel runs fewer tests beside it.
    tags = NO_SANITIZER + [
        "cpu:2",
        "external",
    ],
    visibility = ["//visibility:public"],
)
