load("//tools/bazel:room.bzl", "NO_SANITIZER", "SIMULATED", "cc_room", "cc_room_tests")

# For compile_commands_test.
exports_files([
    "search/written_files.cc",
    "search/written_files.h",
])

cc_room(
    name = "commands",
    # The only source that compiles CLI11: that takes less time where nothing is optimised.
    apart = ["command_line.cc"],
    deps = [
        "//conformance/cluster",
        "//conformance/report",
        "//conformance/report/page",
        "//tools/commands/isolation",
        "@system//:cli11",
        "@system//:dw",
    ],
)

cc_room_tests(
    data = SIMULATED + [
        "//conformance/targets:service_shim.so",
        "//fixtures/programs:changes_process",
        "//fixtures/programs:snapshots",
        "//fixtures/programs/wrong:watcher_right",
        "//sim/process:libcmapsim_preload.so",
        "//sim/init:first_process",
        "//sim/kernel",
        "@system//:corosync_daemon",
    ],
    tags = NO_SANITIZER,
    deps = [":commands"],
)
