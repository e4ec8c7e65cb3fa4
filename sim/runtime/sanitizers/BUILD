# This directory parses the reports of sanitizers, for tests, `run` and the searches of programs.

load("//tools/bazel:component.bzl", "cc_component", "cc_component_tests")

cc_component(
    name = "sanitizers",
    deps = ["//sim/core"],
)

cc_component_tests(deps = [":sanitizers"])
