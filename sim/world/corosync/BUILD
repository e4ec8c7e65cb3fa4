# This directory finds, configures, starts and awaits a real corosync.

load("//tools/bazel:component.bzl", "cc_component", "cc_component_tests")

cc_component(
    name = "corosync",
    deps = [
        "//sim/service/server",
        "//sim/world/sandbox",
    ],
)

cc_component_tests(deps = [":corosync"])
