# This directory reads traces, and defines their endings.

load("//tools/bazel:component.bzl", "cc_component", "cc_component_tests")

cc_component(
    name = "trace",
    deps = ["//sim/core"],
)

cc_component_tests(deps = [
    "//sim/plan:generators",
    "@system//:corosync_headers",
])
