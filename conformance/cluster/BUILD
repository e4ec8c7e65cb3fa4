load("//conformance/spec:embed.bzl", "embed_texts")
load("//tools/bazel:precompiled.bzl", "cc_room", "cc_test")

package(default_visibility = ["//tools:__subpackages__"])

cc_room(
    name = "cluster",
    srcs = glob(
        ["**/*.cc"],
        exclude = ["*_test.cc"],
    ) + [":checked_texts"],
    hdrs = glob(["**/*.h"]),
    copts = ["-O1"],
    deps = [
        "//conformance/search",
        "//conformance/spec:embedded",
        "//sim/core:error_or",
        "//sim/core:glob",
        "//sim/core:random",
        "//sim/core:text",
        "//sim/core:time",
        "//sim/core:value",
        "//sim/core:words",
        "//sim/core:yaml_tree",
        "//sim/plan",
        "//sim/plan:host_calls",
        "//sim/plan:plan_yaml",
        "//sim/world:cluster_orders",
        "@system//:fmt",
        "@system//:nlohmann_json",
    ],
)

embed_texts(
    name = "checked_texts",
    srcs = ["//fixtures/clusters:checked"],
    symbol = "kCheckedClusters",
)

cc_test(
    name = "cluster_test",
    size = "small",
    srcs = glob(["*_test.cc"]),
    deps = [
        ":cluster",
        "//sim/core:text",
        "@system//:gtest_main",
    ],
)
