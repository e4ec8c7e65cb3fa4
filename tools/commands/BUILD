load("@rules_cc//cc:defs.bzl", cc_library_unoptimized = "cc_library")
load("//tools/bazel:precompiled.bzl", "cc_room", "cc_test", cc_library = "cc_library_rapidcheck")

package(default_visibility = ["//visibility:public"])

# For compile_commands_test.
exports_files([
    "interrupt.cc",
    "interrupt.h",
])

cc_library(
    name = "exit_status",
    hdrs = ["exit_status.h"],
)

cc_library(
    name = "version",
    hdrs = ["version.h"],
)

cc_room(
    name = "commands",
    srcs = glob(
        ["**/*.cc"],
        exclude = [
            "**/*_test.cc",
            "command_line.cc",
            "output.cc",
        ],
    ),
    hdrs = glob(
        ["**/*.h"],
        exclude = [
            "command_line.h",
            "exit_status.h",
            "output.h",
            "version.h",
        ],
    ),
    deps = [
        ":command_line",
        ":exit_status",
        ":output",
        ":version",
        "//conformance/cluster",
        "//conformance/fixed",
        "//conformance/generate",
        "//conformance/programs",
        "//conformance/report",
        "//conformance/report/page",
        "//conformance/search",
        "//conformance/spec",
        "//conformance/sweep",
        "//conformance/targets:driver_target",
        "//conformance/targets:live_target",
        "//conformance/targets:memory_file",
        "//conformance/targets:replay_command",
        "//conformance/targets:sandbox",
        "//conformance/targets:service_offer",
        "//conformance/targets:service_probe",
        "//conformance/targets:simulated_target",
        "//conformance/targets:target",
        "//sim/client:worker_protocol",
        "//sim/core:error_or",
        "//sim/core:glob",
        "//sim/core:pattern",
        "//sim/core:process",
        "//sim/core:random",
        "//sim/core:real_machine",
        "//sim/core:sha256",
        "//sim/core:shell",
        "//sim/core:text",
        "//sim/core:time",
        "//sim/core:words",
        "//sim/core:yaml_tree",
        "//sim/host:run_server_protocol",
        "//sim/plan",
        "//sim/plan:duration_problem",
        "//sim/plan:fault",
        "//sim/plan:host_calls",
        "//sim/plan:operations",
        "//sim/plan:plan_codec",
        "//sim/plan:plan_yaml",
        "//sim/server:leader",
        "//sim/trace",
        "//sim/wire:map_link",
        "//sim/world",
        "//sim/world:cluster_orders",
        "//sim/world:guest_world",
        "//sim/world:record",
        "//sim/world:service_trace",
        "//tools/commands/isolation",
        "@system//:dw",
        "@system//:seccomp",
    ],
)

# The only one that compiles CLI11: that takes less time where nothing is optimised.
cc_library_unoptimized(
    name = "command_line",
    srcs = ["command_line.cc"],
    hdrs = ["command_line.h"],
    deps = [
        ":output",
        "//conformance/report",
        "//sim/core:error_or",
        "//sim/core:words",
        "@system//:cli11",
    ],
)

cc_test(
    name = "own_command_test",
    size = "small",
    srcs = ["target/own_command_test.cc"],
    deps = [
        ":commands",
        "@system//:gtest_main",
    ],
)

cc_library(
    name = "output",
    srcs = ["output.cc"],
    hdrs = ["output.h"],
    deps = [
        "//conformance/report",
        "//conformance/search",
        "//sim/core:error_or",
    ],
)

cc_test(
    name = "driver_lessons_test",
    size = "small",
    srcs = ["driver/lessons_test.cc"],
    data = [
        "//sim/host:worker",
        "@system//:libcmap",
    ],
    deps = [
        ":commands",
        "//conformance/targets:simulated_target",
        "//conformance/targets:test_support",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "library_test",
    size = "small",
    srcs = ["target/library_test.cc"],
    data = ["@system//:libcmap"],
    deps = [
        ":commands",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "status_screen_test",
    size = "small",
    srcs = ["search/status_screen_test.cc"],
    deps = [
        ":commands",
        "//conformance/programs",
        "//sim/core:time",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "run_bounds_test",
    size = "small",
    srcs = ["program/run_bounds_test.cc"],
    deps = [
        ":commands",
        ":exit_status",
        "//sim/core:time",
        "//sim/plan",
        "@system//:gtest_main",
    ],
)

# A preloaded sanitizer would have to come before the program's own start.
cc_test(
    name = "served_program_test",
    size = "small",
    srcs = ["program/served_program_test.cc"],
    data = [
        "//fixtures/programs:changes_process",
        "//fixtures/programs:snapshots",
        "//fixtures/programs/wrong:watcher_right",
        "//sim/host:libcmapsim_preload.so",
        "@system//:corosync_daemon",
        "@system//:libcmap",
    ],
    tags = [
        "no-asan",
        "no-tsan",
    ],
    deps = [
        ":commands",
        "//sim/plan",
        "//sim/plan:plan_yaml",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "world_program_test",
    size = "small",
    srcs = ["world/world_program_test.cc"],
    data = [
        "//conformance/targets:service_shim.so",
        "//fixtures/programs:changes_process",
        "//fixtures/programs:snapshots",
        "//fixtures/programs/wrong:watcher_right",
        "//sim/host:libcmapsim_preload.so",
        "//sim/world:first_process",
        "//sim/world:starter",
        "@system//:corosync_daemon",
        "@system//:libcmap",
    ],
    tags = [
        "no-asan",
        "no-tsan",
    ],
    deps = [
        ":commands",
        "//sim/plan",
        "//sim/plan:plan_yaml",
        "@system//:gtest_main",
    ],
)
