# This directory measures speed, as ratios within one run.

load("//tools/bazel:component.bzl", "LIVE", "cc_binary")

cc_binary(
    name = "bench",
    srcs = glob([
        "*.cc",
        "*.h",
    ]),
    data = LIVE + [
        "//:fuzz_example",
        "//fixtures/clusters",
        "//fixtures/drivers:driver.py",
        "//fixtures/fuzz",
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
