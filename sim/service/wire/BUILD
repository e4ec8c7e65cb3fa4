# This directory encodes the messages and rings of the service, as libqb does.

load("//tools/bazel:component.bzl", "cc_component", "cc_component_tests")

cc_component(
    name = "wire",
    apart = [
        "answer.cc",
        "other_answers.cc",
        "other_events.cc",
    ],
    deps = ["//sim/service/model"],
)

cc_component_tests(deps = [":wire"])
