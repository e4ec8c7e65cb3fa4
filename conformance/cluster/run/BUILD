# This directory runs clusters. regressions/ decides what counts in `check --cluster`; a plan for a
# setting is in fixtures/clusters/promises, with its row in docs/development/settings.md.
# common_start.cc chooses the checkpoints, and real_time/refusals.cc says what cannot run in real
# time.

load("//tools/bazel:component.bzl", "NO_SANITIZER", "cc_component", "cc_component_tests")

cc_component(
    name = "run",
    as_one = True,
    deps = [
        "//conformance/cluster",
        "//conformance/debug",
        "//sim/world/sandboxed",
    ],
)

# What a test needs to run a cluster.
filegroup(
    name = "world",
    data = [
        "//conformance/targets:service_shim.so",
        "//sim/cluster:first_process",
        "//sim/preload:libcmapsim_preload.so",
        "//sim/world/kernel",
        "@system//:corosync_daemon",
    ],
    visibility = ["//conformance/cluster:__subpackages__"],
)

cc_component_tests(
    data = [
        "holds_state.py",
        ":world",
    ],
    tags = NO_SANITIZER,
    deps = [":run"],
)
