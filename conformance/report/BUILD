load("//tools/bazel:precompiled.bzl", "cc_room", "cc_test")

package(default_visibility = [
    "//conformance/report:__subpackages__",
    "//conformance/search:__subpackages__",
    "//docs:__subpackages__",
    "//tools:__subpackages__",
])

cc_room(
    name = "report",
    srcs = glob(
        ["**/*.cc"],
        exclude = ["**/*_test.cc"],
    ),
    hdrs = glob(["**/*.h"]),
    deps = [
        "//conformance/fixed",
        "//conformance/generate",
        "//conformance/judge",
        "//conformance/programs",
        "//conformance/search",
        "//conformance/spec",
        "//conformance/sweep",
        "//conformance/targets:replay_command",
        "//sim/core:error_or",
        "//sim/core:glob",
        "//sim/core:shell",
        "//sim/core:text",
        "//sim/core:words",
        "//sim/core:yaml_tree",
        "//sim/plan",
        "//sim/plan:fault",
        "//sim/plan:host_calls",
        "//sim/plan:operations",
        "//sim/plan:plan_fields",
        "//sim/plan:plan_yaml",
        "//sim/trace",
        "@system//:fmt",
        "@system//:nlohmann_json",
    ],
)

cc_test(
    name = "explain_test",
    size = "small",
    srcs = ["explain_test.cc"],
    # Properties use RapidCheck, which is a static library.
    linkstatic = 1,
    deps = [
        ":report",
        "//conformance/fixed",
        "//conformance/generate",
        "//conformance/spec",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "update_expectations_test",
    size = "small",
    srcs = ["results/update_expectations_test.cc"],
    deps = [
        ":report",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "departures_test",
    size = "small",
    srcs = ["departures_test.cc"],
    deps = [
        ":report",
        "//conformance/spec",
        "//conformance/sweep",
        "//sim/core:glob",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "result_file_test",
    size = "small",
    srcs = ["results/result_file_test.cc"],
    deps = [
        ":report",
        "@system//:gtest_main",
        "@system//:nlohmann_json",
    ],
)

cc_test(
    name = "junit_test",
    size = "small",
    srcs = ["junit_test.cc"],
    deps = [
        ":report",
        "//sim/core:random",
        "@system//:dl",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "outcome_test",
    size = "small",
    srcs = ["outcome_test.cc"],
    deps = [
        ":report",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "table_test",
    size = "small",
    srcs = ["table_test.cc"],
    deps = [
        ":report",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "error_codes_test",
    size = "small",
    srcs = ["error_codes_test.cc"],
    deps = [
        ":report",
        "//conformance/judge",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "compare_test",
    size = "small",
    srcs = ["results/compare_test.cc"],
    deps = [
        ":report",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "progress_test",
    size = "small",
    srcs = ["progress_test.cc"],
    deps = [
        ":report",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "summary_test",
    size = "small",
    srcs = ["summary_test.cc"],
    linkstatic = 1,
    deps = [
        ":report",
        "@system//:gtest_main",
    ],
)
