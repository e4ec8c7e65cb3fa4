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
    name = "time",
    srcs = ["time.cc"],
    hdrs = ["time.h"],
    deps = [":text"],
)

cc_library(
    name = "random",
    hdrs = ["random.h"],
)

cc_library(
    name = "text",
    srcs = ["text.cc"],
    hdrs = ["text.h"],
)

cc_library(
    name = "error_or",
    hdrs = ["error_or.h"],
    deps = ["@system//:expected"],
)

cc_library(
    name = "glob",
    srcs = ["match/glob.cc"],
    hdrs = ["match/glob.h"],
    deps = ["@system//:expected"],
)

cc_library(
    name = "pattern",
    srcs = ["match/pattern.cc"],
    hdrs = ["match/pattern.h"],
    deps = [":error_or"],
)

cc_library(
    name = "sha256",
    srcs = ["sha256.cc"],
    hdrs = ["sha256.h"],
    deps = [
        ":text",
        "@system//:crypto",
    ],
)

cc_library(
    name = "scheduler",
    hdrs = ["scheduler.h"],
    deps = [":time"],
)

cc_library(
    name = "value",
    srcs = ["value.cc"],
    hdrs = ["value.h"],
    deps = [
        ":sha256",
        ":text",
    ],
)

cc_library(
    name = "machine_speed",
    srcs = ["machine_speed.cc"],
    hdrs = ["machine_speed.h"],
)

cc_library(
    name = "real_machine",
    hdrs = ["real_machine.h"],
    deps = [":time"],
)

cc_library(
    name = "process",
    srcs = [
        "process/files.cc",
        "process/proc.cc",
        "process/process.cc",
    ],
    hdrs = [
        "process/files.h",
        "process/proc.h",
        "process/process.h",
    ],
    deps = [
        ":error_or",
        ":real_machine",
        ":text",
    ],
)

cc_test(
    name = "process_test",
    size = "small",
    srcs = ["process/process_test.cc"],
    deps = [
        ":process",
        "@system//:gtest_main",
    ],
)

cc_library(
    name = "shell",
    hdrs = ["shell.h"],
)

cc_test(
    name = "shell_test",
    size = "small",
    srcs = ["shell_test.cc"],
    deps = [
        ":shell",
        "@system//:gtest_main",
    ],
)

cc_library(
    name = "words",
    srcs = ["words.cc"],
    hdrs = ["words.h"],
    deps = [":text"],
)

cc_library(
    name = "typed_text",
    srcs = ["typed_text.cc"],
    hdrs = ["typed_text.h"],
    deps = [
        ":text",
        ":value",
        ":words",
    ],
)

cc_library(
    name = "yaml_tree",
    srcs = ["yaml_tree.cc"],
    hdrs = ["yaml_tree.h"],
    deps = [
        ":text",
        ":typed_text",
        "@system//:expected",
        "@system//:yaml_cpp",
    ],
)

cc_test(
    name = "glob_test",
    size = "small",
    srcs = ["match/glob_test.cc"],
    deps = [
        ":glob",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "pattern_test",
    size = "small",
    srcs = ["match/pattern_test.cc"],
    deps = [
        ":pattern",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "text_test",
    size = "small",
    srcs = ["text_test.cc"],
    deps = [
        ":text",
        "@system//:gtest_main",
        "@system//:rapidcheck",
    ],
)

cc_test(
    name = "sha256_test",
    size = "small",
    srcs = ["sha256_test.cc"],
    deps = [
        ":sha256",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "time_test",
    size = "small",
    srcs = ["time_test.cc"],
    deps = [
        ":time",
        "@system//:gtest_main",
        "@system//:rapidcheck",
    ],
)

cc_test(
    name = "random_test",
    size = "small",
    srcs = ["random_test.cc"],
    deps = [
        ":random",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "scheduler_test",
    size = "small",
    srcs = ["scheduler_test.cc"],
    deps = [
        ":scheduler",
        ":time",
        "@system//:gtest_main",
        "@system//:rapidcheck",
    ],
)

cc_test(
    name = "words_test",
    size = "small",
    srcs = ["words_test.cc"],
    deps = [
        ":words",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "value_test",
    size = "small",
    srcs = ["value_test.cc"],
    deps = [
        ":value",
        "//sim/plan:plan_generators",
        "@system//:corosync_headers",
        "@system//:gtest_main",
        "@system//:rapidcheck",
    ],
)

cc_test(
    name = "yaml_tree_test",
    size = "small",
    srcs = ["yaml_tree_test.cc"],
    deps = [
        ":yaml_tree",
        "@system//:gtest_main",
    ],
)
