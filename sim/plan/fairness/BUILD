# This directory says which faults a client must cope with, and which leaks are not its own.

load("//tools/bazel:component.bzl", "cc_component", "cc_component_tests")

cc_component(
    name = "fairness",
    deps = [
        "//sim/plan",
        "//sim/plan/trace",
    ],
)

cc_component_tests(deps = [":fairness"])
