# This directory isolates real processes from the machine's corosync, and ends them.

load("//tools/bazel:component.bzl", "cc_component", "cc_component_tests")

cc_component(
    name = "sandbox",
    deps = ["//sim/core"],
)

cc_component_tests(deps = [":sandbox"])
