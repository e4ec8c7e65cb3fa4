# This directory has what goes into a run and what comes out: plans, traces (trace/), the client
# that takes the steps (client/), and which faults are fair (fairness/).
#
# The syntax and its error messages are in yaml/, the fields of an ending in ending/run_ending.h,
# the initial keys in fresh_corosync_3_1_7.inc, and the versions of corosync in
# corosync/releases.cc.

load("//tools/bazel:component.bzl", "cc_component", "cc_component_tests", "cc_library")

cc_component(
    name = "plan",
    # The kernel of a world links these two, and has no C library.
    apart = [
        "fault.cc",
        "host_calls.cc",
    ],
    without = ["plan_generators.cc"],
    deps = [
        "//sim/plan/trace",
        "//sim/runtime/functions",
    ],
)

cc_library(
    name = "generators",
    testonly = 1,
    srcs = ["plan_generators.cc"],
    visibility = ["//visibility:public"],
    deps = [
        ":plan",
        "@system//:rapidcheck",
    ],
)

cc_component_tests(
    data = [
        "//docs:reference/faults.md",
        "//docs:reference/plans.md",
        "//docs:reference/traces.md",
    ],
    deps = [":generators"],
)
