# This directory starts a program in a world, and gives the outcome of its run.

load("//tools/bazel:component.bzl", "NO_SANITIZER", "SIMULATED", "cc_component", "cc_component_tests")

cc_component(
    name = "runner",
    as_one = True,
    deps = [
        "//conformance/debug",
        "//conformance/programs",
        "//sim/world/sandboxed",
    ],
)

cc_component_tests(
    data = SIMULATED + [
        "//conformance/targets:service_shim.so",
        "//fixtures/programs:changes_process",
        "//fixtures/programs:joins_threads",
        "//fixtures/programs:snapshots",
        "//fixtures/programs/wrong:watcher_right",
        "//sim/preload:libcmapsim_preload.so",
        "//sim/world/init:first_process",
        "//sim/world/kernel",
        "@system//:corosync_daemon",
    ],
    tags = NO_SANITIZER,
    deps = [":runner"],
)
