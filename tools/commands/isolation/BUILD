load("//tools/bazel:precompiled.bzl", "cc_library", "cc_test")

package(default_visibility = ["//visibility:public"])

cc_library(
    name = "cluster_names",
    srcs = ["cluster_names.cc"],
    hdrs = ["cluster_names.h"],
)

cc_test(
    name = "cluster_names_test",
    size = "small",
    srcs = ["cluster_names_test.cc"],
    deps = [
        ":cluster_names",
        "@system//:gtest_main",
    ],
)

cc_library(
    name = "record",
    srcs = ["record.cc"],
    hdrs = ["record.h"],
)

cc_test(
    name = "record_test",
    size = "small",
    srcs = ["record_test.cc"],
    deps = [
        ":record",
        "@system//:gtest_main",
    ],
)

cc_library(
    name = "processes",
    srcs = ["processes.cc"],
    hdrs = ["processes.h"],
    deps = ["//sim/core:process"],
)

cc_library(
    name = "call_filter",
    srcs = ["call_filter.cc"],
    hdrs = ["call_filter.h"],
    deps = [
        "//sim/core:error_or",
        "@system//:seccomp",
    ],
)

cc_library(
    name = "namespaces",
    srcs = ["namespaces.cc"],
    hdrs = ["namespaces.h"],
    deps = [
        ":cluster_names",
        "//conformance/targets:namespace_parts",
        "//sim/core:error_or",
    ],
)

cc_library(
    name = "isolation",
    srcs = [
        "isolation.cc",
        "keeper.cc",
        "keeper.h",
        "messages.cc",
        "messages.h",
        "supervisor.cc",
        "supervisor.h",
    ],
    hdrs = ["isolation.h"],
    deps = [
        ":call_filter",
        ":cluster_names",
        ":namespaces",
        ":processes",
        ":record",
        "//sim/core:error_or",
        "//sim/core:process",
    ],
)
