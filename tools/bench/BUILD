# This directory measures speed, as ratios within one run.

load("//tools/bazel:component.bzl", "LIVE", "cc_binary")

cc_binary(
    name = "bench",
    srcs = glob([
        "*.cc",
        "*.h",
    ]),
    data = LIVE + [
        "measured/three_nodes.yaml",
        ":mocked_tests",
        ":simulated_tests",
        "//:fuzz_example",
        "//fixtures/clusters",
        "//fixtures/drivers:driver.py",
        "//fixtures/fuzz",
        "//testing:cluster_api_tests",
        "//testing:fuzz_files",
        "//tools:cmapsim",
    ],
    visibility = ["//tools:__pkg__"],
    deps = [
        "//conformance/compare",
        "@system//:benchmark",
        "@system//:cmap",
    ],
)

[cc_binary(
    name = name,
    srcs = [
        "measured/quota_tests.cc",
        "//:fixtures/example_workspace/client/quota.c",
        "//:fixtures/example_workspace/client/quota.h",
    ],
    local_defines = defines,
    deps = deps + [
        "@system//:gtest_main",
        "@system//:rapidcheck",
    ],
) for name, defines, deps in [
    (
        "mocked_tests",
        ["MOCKED"],
        ["@system//:corosync_headers"],
    ),
    (
        "simulated_tests",
        [],
        [
            "//testing",
            "@system//:cmap",
        ],
    ),
]]
