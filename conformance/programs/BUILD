load("//tools/bazel:precompiled.bzl", "cc_room", "cc_test")

package(default_visibility = [
    "//conformance/programs:__subpackages__",
    "//conformance/report:__subpackages__",
    "//fixtures:__subpackages__",
    "//tools:__subpackages__",
])

cc_room(
    name = "programs",
    srcs = glob(
        ["**/*.cc"],
        exclude = ["**/*_test.cc"],
    ),
    hdrs = glob(["**/*.h"]),
    deps = [
        "//conformance/judge",
        "//conformance/search",
        "//conformance/sweep",
        "//sim/core:error_or",
        "//sim/core:glob",
        "//sim/core:pattern",
        "//sim/core:random",
        "//sim/core:shell",
        "//sim/core:text",
        "//sim/core:time",
        "//sim/core:value",
        "//sim/core:words",
        "//sim/plan",
        "//sim/plan:fault",
        "//sim/plan:fresh_corosync",
        "//sim/plan:host_calls",
        "//sim/plan:operations",
        "//sim/plan:plan_codec",
        "//sim/plan:plan_yaml",
        "//sim/trace",
        "@system//:pthread",
    ],
)

cc_test(
    name = "lines_test",
    size = "small",
    srcs = ["lines_test.cc"],
    deps = [
        ":programs",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "judge_sanitizer_test",
    size = "small",
    srcs = ["judges/judge_sanitizer_test.cc"],
    deps = [
        ":programs",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "library_fault_test",
    size = "small",
    srcs = ["library_fault_test.cc"],
    deps = [
        ":programs",
        "@system//:gtest_main",
    ],
)
