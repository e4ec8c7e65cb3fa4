load("@rules_cc//cc:defs.bzl", "cc_binary")
load("//tools/bazel:precompiled.bzl", "cc_room", "cc_test", cc_library = "cc_library_rapidcheck")

package(default_visibility = [
    "//conformance/cluster:__subpackages__",
    "//conformance/programs:__subpackages__",
    "//conformance/report:__subpackages__",
    "//conformance/search:__subpackages__",
    "//conformance/sweep:__subpackages__",
    "//docs:__subpackages__",
    "//tools:__subpackages__",
])

cc_library(
    name = "observe_evidence",
    testonly = 1,
    hdrs = ["observe_evidence.h"],
    deps = [
        "//conformance/fixed",
        "//conformance/judge",
        "//conformance/spec",
        "//conformance/targets:test_support",
        "@system//:gtest_main",
    ],
)

# Runs the evidence plans of corosync 3.1.7's known behaviours.
cc_test(
    name = "evidence_test",
    size = "medium",
    srcs = ["evidence_test.cc"],
    data = [
        "//fixtures/plans",
        "//sim/host:worker",
        "@system//:libcmap",
    ],
    # No plan can make the sanitizer's malloc fail. The sanitizer also ends the run if libcmap
    # writes behind a buffer, which one of the plans shows.
    tags = [
        "no-asan",
        "no-tsan",
    ],
    deps = [
        ":observe_evidence",
        "@system//:gtest_main",
    ],
)

# Runs the evidence plans beside a real daemon.
cc_test(
    name = "evidence_live_test",
    size = "medium",
    srcs = ["evidence_live_test.cc"],
    data = [
        "//conformance/targets:live_worker",
        "//fixtures/plans",
        "@system//:corosync_daemon",
        "@system//:libcmap",
    ],
    shard_count = 2,
    # No plan can make the sanitizer's malloc fail.
    tags = ["no-asan"],
    deps = [
        ":observe_evidence",
        "//conformance/targets:live_target",
        "@system//:gtest_main",
    ],
)

cc_room(
    name = "search",
    srcs = glob(
        ["**/*.cc"],
        exclude = [
            "**/*_test.cc",
            "determinism.cc",
        ],
    ),
    hdrs = glob(
        ["**/*.h"],
        exclude = ["observe_evidence.h"],
    ),
    deps = [
        "//conformance/fixed",
        "//conformance/generate",
        "//conformance/judge",
        "//conformance/spec",
        "//conformance/targets:live_faults",
        "//conformance/targets:replay_command",
        "//conformance/targets:service_offer",
        "//conformance/targets:target",
        "//sim/core:error_or",
        "//sim/core:shell",
        "//sim/core:time",
        "//sim/core:value",
        "//sim/plan",
        "//sim/plan:fault",
        "//sim/plan:plan_yaml",
        "//sim/trace",
        "@system//:fmt",
        "@system//:pthread",
        "@system//:rapidcheck",
    ],
)

cc_test(
    name = "finding_files_test",
    size = "small",
    srcs = ["findings/finding_files_test.cc"],
    deps = [
        ":search",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "case_budget_test",
    size = "small",
    srcs = ["case_budget_test.cc"],
    deps = [
        ":search",
        "//conformance/targets:target",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "atomic_file_test",
    size = "small",
    srcs = ["findings/atomic_file_test.cc"],
    deps = [
        ":search",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "derived_results_test",
    size = "small",
    srcs = ["derived_results_test.cc"],
    deps = [
        ":search",
        "//conformance/judge",
        "//conformance/spec",
        "//conformance/targets:target",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "repeat_test",
    size = "small",
    srcs = ["repeat_test.cc"],
    deps = [
        ":search",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "runner_test",
    size = "small",
    srcs = ["runner_test.cc"],
    deps = [
        ":search",
        "//conformance/fixed",
        "//conformance/generate",
        "//conformance/report",
        "//sim/plan:plan_yaml",
        "//sim/trace",
        "@system//:gtest_main",
        "@system//:rapidcheck",
    ],
)

cc_test(
    name = "shrink_test",
    size = "small",
    srcs = ["findings/shrink_test.cc"],
    deps = [
        ":search",
        "//conformance/generate",
        "@system//:gtest_main",
        "@system//:rapidcheck",
    ],
)

cc_test(
    name = "tally_test",
    size = "small",
    srcs = ["tally/tally_test.cc"],
    deps = [
        ":search",
        "@system//:gtest_main",
    ],
)

# To run 100,000 plans: bazel run //conformance/search:determinism -- --plans=100000
cc_library(
    name = "determinism_main",
    srcs = ["determinism.cc"],
    deps = [
        "//conformance/generate",
        "//conformance/targets:worker_process",
        "//sim/plan",
        "//sim/plan:fault",
        "//sim/plan:plan_yaml",
        "//sim/trace",
    ],
)

cc_binary(
    name = "determinism",
    data = [
        "//sim/host:worker",
        "@system//:libcmap",
    ],
    deps = [":determinism_main"],
)

cc_test(
    name = "determinism_share_test",
    size = "medium",
    args = ["--plans=2000"],
    data = [
        "//sim/host:worker",
        "@system//:libcmap",
    ],
    # What a library does with wrong messages depends on its memory, which the sanitizer changes.
    tags = ["no-asan"],
    deps = [":determinism_main"],
)

# It compiles what it made, and runs it beside a real daemon.
cc_test(
    name = "c_program_test",
    size = "medium",
    srcs = ["findings/c_program_test.cc"],
    data = [
        "//fixtures/plans",
        "//sim/host:worker",
        "@system//:corosync_daemon",
        "@system//:libcmap",
    ],
    tags = ["no-asan"],
    deps = [
        ":search",
        "//conformance/targets:daemon",
        "//conformance/targets:sandbox",
        "//conformance/targets:test_support",
        "//sim/trace",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "structural_test",
    size = "small",
    srcs = ["findings/structural_test.cc"],
    # shrink.h uses RapidCheck, which is a static library.
    linkstatic = 1,
    deps = [
        ":search",
        "//sim/plan:plan_yaml",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "situations_met_test",
    size = "small",
    srcs = ["tally/situations_met_test.cc"],
    linkstatic = 1,
    deps = [
        ":search",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "causes_test",
    size = "small",
    srcs = ["tally/causes_test.cc"],
    linkstatic = 1,
    deps = [
        ":search",
        "@system//:gtest_main",
    ],
)
