load("//conformance/spec:embed.bzl", "embed_texts")
load("//tools/bazel:precompiled.bzl", "cc_room", "cc_test")

package(default_visibility = [
    "//conformance/fixed:__subpackages__",
    "//conformance/generate:__subpackages__",
    "//conformance/report:__subpackages__",
    "//conformance/search:__subpackages__",
    "//conformance/spec:__subpackages__",
    "//conformance/targets:__subpackages__",
    "//tools:__subpackages__",
])

exports_files(
    ["error_codes.yaml"],
    visibility = ["//tools/mutants:__pkg__"],
)

cc_room(
    name = "fixed",
    srcs = glob(
        ["*.cc"],
        exclude = ["*_test.cc"],
    ) + [
        ":dispatch_record_texts",
        ":error_code_texts",
        ":expectation_plan_texts",
        ":recorded_plan_texts",
        ":recording_texts",
        ":scenario_plan_texts",
        ":task_plan_texts",
    ],
    hdrs = glob(["*.h"]),
    deps = [
        "//conformance/generate",
        "//conformance/judge",
        "//conformance/spec",
        "//conformance/spec:embedded",
        "//conformance/targets:live_faults",
        "//conformance/targets:service_offer",
        "//conformance/targets:target",
        "//sim/core:error_or",
        "//sim/core:glob",
        "//sim/core:sha256",
        "//sim/core:text",
        "//sim/core:value",
        "//sim/core:yaml_tree",
        "//sim/host:imports",
        "//sim/plan",
        "//sim/plan:fault",
        "//sim/plan:host_calls",
        "//sim/plan:plan_yaml",
        "//sim/trace",
        "@system//:fmt",
    ],
)

# --- Error codes -------------------------------------------------------------

embed_texts(
    name = "error_code_texts",
    srcs = ["error_codes.yaml"],
    symbol = "kErrorCodeTexts",
)

cc_test(
    name = "errors_test",
    size = "small",
    srcs = ["errors_test.cc"],
    data = [
        "//sim/host:worker",
        "@system//:libcmap",
    ],
    # No plan can make the sanitizer's malloc fail.
    tags = ["no-asan"],
    deps = [
        ":fixed",
        "//conformance/judge",
        "//conformance/spec",
        "//conformance/targets:test_support",
        "//sim/plan:plan_yaml",
        "@system//:gtest_main",
    ],
)

# --- cmap_dispatch by errno --------------------------------------------------

embed_texts(
    name = "dispatch_record_texts",
    srcs = ["//fixtures/expectations:dispatch_matrix_corosync_3_1_7.csv"],
    symbol = "kDispatchRecordTexts",
)

# --- Traces of the project's plans -------------------------------------------

[embed_texts(
    name = folder + "_plan_texts",
    srcs = ["//fixtures/plans:" + folder + "s"],
    symbol = "k" + folder.capitalize() + "PlanTexts",
) for folder in [
    "expectation",
    "scenario",
    "task",
]]

# --- Whole runs that are recorded --------------------------------------------

embed_texts(
    name = "recorded_plan_texts",
    srcs = ["//fixtures/plans:recorded"],
    symbol = "kRecordedPlanTexts",
)

embed_texts(
    name = "recording_texts",
    srcs = ["//fixtures/plans:recordings"],
    symbol = "kRecordingTexts",
)

cc_test(
    name = "recorded_runs_test",
    size = "small",
    srcs = ["recorded_runs_test.cc"],
    data = [
        "//sim/host:worker",
        "@system//:libcmap",
    ],
    deps = [
        ":fixed",
        "//conformance/targets:test_support",
        "//sim/trace",
        "@system//:gtest_main",
    ],
)

# --- All fixed cases ---------------------------------------------------------

cc_test(
    name = "abi_test",
    size = "small",
    srcs = ["abi_test.cc"],
    deps = [
        ":fixed",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "dispatch_matrix_test",
    size = "small",
    srcs = ["dispatch_matrix_test.cc"],
    data = [
        "//sim/host:worker",
        "@system//:libcmap",
    ],
    deps = [
        ":fixed",
        "//conformance/spec:embedded",
        "//conformance/targets:test_support",
        "@system//:gtest_main",
    ],
)

# --- Defects that show under faults ------------------------------------------

cc_test(
    name = "defects_test",
    size = "small",
    srcs = ["defects_test.cc"],
    data = [
        "//fixtures/plans",
        "//sim/host:worker",
        "@system//:libcmap",
    ],
    # The sanitizer would end the run when a library uses memory wrongly.
    tags = ["no-asan"],
    deps = [
        "//conformance/targets:test_support",
        "//sim/trace",
        "@system//:gtest_main",
    ],
)
