# This is the test client. It writes the API level of a trace. outputs.h has what it does to its
# buffers, and client_process.cc its forks and descriptors.

load("//tools/bazel:component.bzl", "cc_component", "cc_component_tests")

cc_component(
    name = "client",
    deps = [
        "//sim/plan",
        "//sim/runtime/elf",
        "@system//:corosync_headers",
    ],
)

cc_component_tests(
    data = ["@system//:libcmap"],
    deps = [
        ":client",
        "//sim/host",
    ],
)
