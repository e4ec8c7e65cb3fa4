# This is the state machine of corosync's quorum, votequorum, CPG and cfg services, without I/O and
# without a clock. Begin with daemon.h.

load("//tools/bazel:component.bzl", "cc_component", "cc_component_tests")

cc_component(
    name = "model",
    deps = [
        "//sim/service/cmap",
        "@system//:corosync_headers",
    ],
)

cc_component_tests(deps = [":model"])
