# This directory writes the part of a failure report that tests and fuzzers share. plan_record.h
# gives a test the plan that a fuzzer has from its input.

load("//tools/bazel:component.bzl", "cc_component", "cc_component_tests")

cc_component(
    name = "report",
    deps = ["//sim/plan"],
)

cc_component_tests(deps = [":report"])
