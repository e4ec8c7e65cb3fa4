# This directory encodes the messages and rings of the service, as libqb does.

load("//tools/bazel:component.bzl", "cc_component", "cc_component_tests")

cc_component(
    name = "wire",
    apart = ["answer.cc"],
    deps = ["//sim/service/cmap"],
)

cc_component_tests(deps = [":wire"])
