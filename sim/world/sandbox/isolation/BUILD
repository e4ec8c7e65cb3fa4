# This directory makes the namespaces and filters of a sandbox.

load("//tools/bazel:component.bzl", "cc_component", "cc_component_tests")

cc_component(
    name = "isolation",
    deps = [
        "//sim/world/sandbox",
        "@system//:seccomp",
    ],
)

cc_component_tests(deps = [":isolation"])
