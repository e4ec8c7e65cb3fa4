load("//tools/bazel:precompiled.bzl", "cc_room", "cc_test")

package(default_visibility = [
    "//conformance/fixed:__subpackages__",
    "//conformance/generate:__subpackages__",
    "//conformance/judge:__subpackages__",
    "//conformance/programs:__subpackages__",
    "//conformance/report:__subpackages__",
    "//conformance/search:__subpackages__",
    "//conformance/sweep:__subpackages__",
    "//fixtures:__subpackages__",
    "//tools:__subpackages__",
])

# --- The judge -----------------------------------------------------------

cc_room(
    name = "judge",
    srcs = glob(
        ["**/*.cc"],
        exclude = ["**/*_test.cc"],
    ),
    hdrs = glob(["**/*.h"]),
    deps = [
        "//conformance/spec",
        "//sim/core:text",
        "//sim/core:value",
        "//sim/plan",
        "//sim/plan:fault",
        "//sim/plan:fresh_corosync",
        "//sim/plan:host_calls",
        "//sim/plan:operations",
        "//sim/trace",
        "@system//:fmt",
    ],
)

# Runs every case of the files, each as a test.
cc_test(
    name = "judge_cases_test",
    size = "small",
    srcs = ["judge_cases_test.cc"],
    data = glob(["cases/*.yaml"]),
    deps = [
        ":judge",
        "//conformance/spec",
        "//sim/core:sha256",
        "//sim/core:text",
        "//sim/plan:plan_yaml",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "judge_test",
    size = "small",
    srcs = ["judge_test.cc"],
    # It looks up each clause that the sources name.
    data = glob(
        ["**/*.cc"],
        exclude = ["**/*_test.cc"],
    ),
    deps = [
        ":judge",
        "//conformance/spec",
        "//sim/core:random",
        "//sim/plan:plan_yaml",
        "//sim/trace",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "verdict_test",
    size = "small",
    srcs = ["verdict_test.cc"],
    deps = [
        ":judge",
        "//conformance/spec",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "parts_test",
    size = "small",
    srcs = ["parts_test.cc"],
    deps = [
        ":judge",
        "//conformance/generate",
        "//conformance/spec",
        "@system//:gtest_main",
    ],
)

# Judges runs with several tasks, with signal handlers, and after faults. It searches for an order
# of the operations that explains the trace.
[
    cc_test(
        name = name,
        size = "small",
        srcs = ["concurrent/" + name + ".cc"],
        deps = [
            ":judge",
            "//sim/core:value",
            "//sim/plan",
            "//sim/plan:plan_yaml",
            "//sim/trace",
            "@system//:gtest_main",
        ],
    )
    for name in [
        "cmap_search_test",
        "linearizer_test",
    ]
]

# The parts of the judge: its model of the service, and a file for each topic.
[
    cc_test(
        name = name,
        size = "small",
        srcs = ["model/" + name + ".cc"],
        deps = [
            ":judge",
            "//sim/core:value",
            "//sim/plan",
            "@system//:gtest_main",
        ],
    )
    for name in [
        "map_model_test",
    ]
]

cc_test(
    name = "judge_run_test",
    size = "small",
    srcs = ["baseline/judge_run_test.cc"],
    deps = [
        ":judge",
        "//sim/plan:plan_yaml",
        "@system//:gtest_main",
    ],
)
