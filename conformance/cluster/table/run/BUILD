# This directory runs the rows of the failure table, finds its margins, and tries its remedies.

load("//tools/bazel:component.bzl", "NO_SANITIZER", "cc_component", "cc_component_tests")

cc_component(
    name = "run",
    deps = ["//conformance/cluster/run"],
)

cc_component_tests(
    data = ["//conformance/cluster/run:world"],
    others = {"remedy_commands_test": dict(
        size = "enormous",
        data = ["//conformance/cluster/run:world"],
        tags = NO_SANITIZER + ["no-sandbox"],
    )},
    tags = NO_SANITIZER,
    deps = [":run"],
)
