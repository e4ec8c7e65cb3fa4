load("//tools/bazel:room.bzl", "NO_SANITIZER", "SIMULATED", "cc_room", "cc_room_tests")

cc_room(
    name = "runner",
    as_one = True,
    deps = [
        "//conformance/debug",
        "//conformance/programs",
        "//sim/world/sandboxed",
    ],
)

cc_room_tests(
    data = SIMULATED + [
        "//conformance/targets:service_shim.so",
        "//fixtures/programs:changes_process",
        "//fixtures/programs:joins_threads",
        "//fixtures/programs:snapshots",
        "//fixtures/programs/wrong:watcher_right",
        "//sim/init:first_process",
        "//sim/kernel",
        "//sim/process:libcmapsim_preload.so",
        "@system//:corosync_daemon",
    ],
    tags = NO_SANITIZER,
    deps = [":runner"],
)
