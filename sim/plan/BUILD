load("//tools/bazel:precompiled.bzl", "cc_library", "cc_test")

package(default_visibility = [
    "//conformance/cluster:__subpackages__",
    "//conformance/fixed:__subpackages__",
    "//conformance/generate:__subpackages__",
    "//conformance/judge:__subpackages__",
    "//conformance/programs:__subpackages__",
    "//conformance/report:__subpackages__",
    "//conformance/search:__subpackages__",
    "//conformance/spec:__subpackages__",
    "//conformance/sweep:__subpackages__",
    "//conformance/targets:__subpackages__",
    "//fixtures:__subpackages__",
    "//sim/client:__subpackages__",
    "//sim/cmap:__subpackages__",
    "//sim/core:__subpackages__",
    "//sim/driver:__subpackages__",
    "//sim/host:__subpackages__",
    "//sim/plan:__subpackages__",
    "//sim/server:__subpackages__",
    "//sim/testing:__subpackages__",
    "//sim/trace:__subpackages__",
    "//sim/wire:__subpackages__",
    "//sim/world:__subpackages__",
    "//tools:__subpackages__",
])

cc_library(
    name = "host_calls",
    srcs = ["host_calls.cc"],
    hdrs = ["host_calls.h"],
    textual_hdrs = ["host_calls.inc"],
    deps = ["//sim/core:text"],
)

cc_library(
    name = "fault",
    srcs = ["fault.cc"],
    hdrs = ["fault.h"],
    textual_hdrs = ["fault_table.inc"],
    deps = [
        ":host_calls",
        "//sim/core:time",
    ],
)

cc_library(
    name = "plan",
    srcs = ["plan.cc"],
    hdrs = ["plan.h"],
    deps = [
        ":fault",
        ":operations",
        "//sim/core:time",
        "//sim/core:value",
    ],
)

cc_library(
    name = "fresh_corosync",
    srcs = ["fresh_corosync.cc"],
    hdrs = ["fresh_corosync.h"],
    textual_hdrs = ["fresh_corosync_3_1_7.inc"],
    deps = [":plan"],
)

cc_library(
    name = "plan_codec",
    srcs = ["plan_codec.cc"],
    hdrs = ["plan_codec.h"],
    deps = [":plan"],
)

cc_library(
    name = "operations",
    srcs = ["operations.cc"],
    hdrs = ["operations.h"],
    textual_hdrs = ["operations.inc"],
    deps = ["//sim/core:value"],
)

cc_library(
    name = "plan_fields",
    srcs = ["plan_fields.cc"],
    hdrs = ["plan_fields.h"],
    textual_hdrs = ["step_fields.inc"],
    deps = [
        ":operations",
        ":plan",
    ],
)

cc_library(
    name = "duration_problem",
    srcs = ["yaml/duration_problem.cc"],
    hdrs = ["yaml/duration_problem.h"],
    deps = ["//sim/core:time"],
)

cc_library(
    name = "plan_yaml",
    srcs = [
        "yaml/plan_forms.cc",
        "yaml/plan_nodes.cc",
        "yaml/plan_yaml_fault.cc",
        "yaml/plan_yaml_format.cc",
        "yaml/plan_yaml_parse.cc",
    ],
    hdrs = [
        "yaml/plan_forms.h",
        "yaml/plan_nodes.h",
        "yaml/plan_yaml.h",
        "yaml/plan_yaml_fault.h",
    ],
    deps = [
        ":duration_problem",
        ":fault",
        ":host_calls",
        ":plan",
        ":plan_fields",
        "//sim/core:error_or",
        "//sim/core:text",
        "//sim/core:time",
        "//sim/core:typed_text",
        "//sim/core:value",
        "//sim/core:words",
        "//sim/core:yaml_tree",
        "//sim/trace",
    ],
)

cc_library(
    name = "plan_generators",
    testonly = 1,
    srcs = ["plan_generators.cc"],
    hdrs = ["plan_generators.h"],
    deps = [
        ":fault",
        ":host_calls",
        ":plan",
        ":plan_fields",
        ":plan_yaml",
        "//sim/core:time",
        "//sim/core:value",
        "@system//:rapidcheck",
    ],
)

cc_test(
    name = "host_calls_test",
    size = "small",
    srcs = ["host_calls_test.cc"],
    deps = [
        ":host_calls",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "fault_test",
    size = "small",
    srcs = ["fault_test.cc"],
    deps = [
        ":fault",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "plan_test",
    size = "small",
    srcs = ["plan_test.cc"],
    deps = [
        ":plan",
        "@system//:corosync_headers",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "operations_test",
    size = "small",
    srcs = ["operations_test.cc"],
    deps = [
        ":operations",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "plan_fields_test",
    size = "small",
    srcs = ["plan_fields_test.cc"],
    deps = [
        ":operations",
        ":plan",
        ":plan_fields",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "plan_codec_test",
    size = "small",
    srcs = ["plan_codec_test.cc"],
    deps = [
        ":plan",
        ":plan_codec",
        ":plan_generators",
        "@system//:gtest_main",
        "@system//:rapidcheck",
    ],
)

cc_test(
    name = "plan_yaml_test",
    size = "small",
    srcs = ["yaml/plan_yaml_test.cc"],
    deps = [
        ":duration_problem",
        ":fault",
        ":plan",
        ":plan_generators",
        ":plan_yaml",
        "//sim/core:time",
        "//sim/core:value",
        "@system//:gtest_main",
        "@system//:rapidcheck",
    ],
)

cc_test(
    name = "plan_docs_test",
    size = "small",
    srcs = ["plan_docs_test.cc"],
    data = [
        "//docs:faults.md",
        "//docs:plans.md",
        "//docs:traces.md",
    ],
    deps = [
        ":fault",
        ":plan",
        ":plan_fields",
        ":plan_yaml",
        "//sim/trace",
        "@system//:gtest_main",
    ],
)
