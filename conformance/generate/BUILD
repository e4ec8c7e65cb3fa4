load("//tools/bazel:precompiled.bzl", "cc_room", "cc_test")

package(default_visibility = [
    "//conformance/fixed:__subpackages__",
    "//conformance/generate:__subpackages__",
    "//conformance/judge:__subpackages__",
    "//conformance/report:__subpackages__",
    "//conformance/search:__subpackages__",
    "//conformance/spec:__subpackages__",
    "//conformance/sweep:__subpackages__",
    "//conformance/targets:__subpackages__",
    "//fixtures:__subpackages__",
    "//tools:__subpackages__",
])

# --- Properties and their plans --------------------------------------------

cc_room(
    name = "generate",
    srcs = glob(
        ["**/*.cc"],
        exclude = ["**/*_test.cc"],
    ),
    hdrs = glob(["**/*.h"]),
    deps = [
        "//conformance/spec",
        "//sim/core:time",
        "//sim/core:value",
        "//sim/plan",
        "//sim/plan:fault",
        "//sim/plan:host_calls",
        "//sim/trace",
        "@system//:rapidcheck",
    ],
)

# --- Search, shrink, reproduce ---------------------------------------------

cc_test(
    name = "cases_test",
    size = "small",
    srcs = ["cases_test.cc"],
    deps = [
        ":generate",
        "@system//:gtest_main",
        "@system//:rapidcheck",
    ],
)

cc_test(
    name = "draw_plan_test",
    size = "small",
    srcs = ["draw_plan_test.cc"],
    deps = [
        ":generate",
        "//sim/plan",
        "//sim/plan:fault",
        "//sim/plan:plan_yaml",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "choices_test",
    size = "small",
    srcs = ["choices_test.cc"],
    deps = [
        ":generate",
        "@system//:gtest_main",
        "@system//:rapidcheck",
    ],
)

cc_test(
    name = "one_definition_test",
    size = "small",
    srcs = ["suites/one_definition_test.cc"],
    deps = [
        "//conformance/judge",
        "//sim/cmap:iterator",
        "//sim/cmap:tracker",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "script_test",
    size = "small",
    srcs = ["script_test.cc"],
    deps = [
        ":generate",
        "//sim/cmap",
        "//sim/cmap:store",
        "//sim/core:value",
        "//sim/plan",
        "@system//:gtest_main",
        "@system//:rapidcheck",
    ],
)

cc_test(
    name = "suites_test",
    size = "small",
    srcs = ["suites_test.cc"],
    deps = [
        ":generate",
        "//sim/plan",
        "//sim/plan:plan_codec",
        "//sim/plan:plan_yaml",
        "@system//:gtest_main",
        "@system//:rapidcheck",
    ],
)

cc_test(
    name = "reach_test",
    size = "medium",
    srcs = ["reach_test.cc"],
    data = [
        "//sim/host:worker",
        "@system//:libcmap",
    ],
    # With the sanitizer's malloc, the virtual host does not see what a case leaves on the heap.
    tags = ["no-asan"],
    deps = [
        ":generate",
        "//conformance/judge",
        "//conformance/targets:test_support",
        "//sim/trace",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "parts_test",
    size = "small",
    srcs = ["parts_test.cc"],
    data = [
        "//sim/host:worker",
        "@system//:libcmap",
    ],
    tags = ["no-asan"],
    deps = [
        ":generate",
        "//conformance/judge",
        "//conformance/spec",
        "//conformance/targets:test_support",
        "//sim/trace",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "fixed_cases_test",
    size = "small",
    srcs = ["suites/fixed_cases_test.cc"],
    deps = [
        "//conformance/fixed",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "schedules_test",
    size = "medium",
    srcs = ["schedules_test.cc"],
    data = [
        "//fixtures/plans",
        "//sim/host:worker",
        "@system//:libcmap",
    ],
    # The sanitizer has its own memory, which the worker does not restore.
    tags = ["no-asan"],
    deps = [
        ":generate",
        "//conformance/targets:simulated_target",
        "//conformance/targets:test_support",
        "//sim/plan",
        "//sim/trace",
        "@system//:gtest_main",
    ],
)
