load("@rules_cc//cc:defs.bzl", "cc_binary")
load("//tools/bazel:precompiled.bzl", "cc_library", "cc_test")

package(default_visibility = [
    "//conformance/fixed:__subpackages__",
    "//conformance/generate:__subpackages__",
    "//conformance/report:__subpackages__",
    "//conformance/search:__subpackages__",
    "//conformance/sweep:__subpackages__",
    "//conformance/targets:__subpackages__",
    "//fixtures:__subpackages__",
    "//tools:__subpackages__",
])

cc_library(
    name = "memory_file",
    srcs = ["memory_file.cc"],
    hdrs = ["memory_file.h"],
)

cc_library(
    name = "namespace_parts",
    srcs = ["daemon/namespace_parts.cc"],
    hdrs = ["daemon/namespace_parts.h"],
)

cc_library(
    name = "target",
    hdrs = ["target.h"],
    deps = [
        "//sim/core:error_or",
        "//sim/plan",
        "//sim/trace",
    ],
)

cc_library(
    name = "replay_command",
    hdrs = ["replay_command.h"],
    deps = [
        ":service_offer",
        ":target",
        "//sim/core:shell",
    ],
)

cc_test(
    name = "fault_plans_test",
    size = "medium",
    srcs = ["simulated/fault_plans_test.cc"],
    data = [
        "//fixtures/plans",
        "//fixtures/plans:fault_traces",
        "//fixtures/programs:plan_client",
        "//sim/host:worker",
        "//tools:cmapsim",
        "@system//:libcmap",
    ],
    # What a library does with wrong messages depends on its memory, which the sanitizer changes.
    tags = ["no-asan"],
    deps = [
        ":test_support",
        "//sim/plan:fault",
        "//sim/trace",
        "@system//:gtest_main",
    ],
)

cc_library(
    name = "kill_cause",
    srcs = ["kill_cause.cc"],
    hdrs = ["kill_cause.h"],
    deps = ["//sim/core:process"],
)

cc_library(
    name = "worker_process",
    srcs = ["worker_process.cc"],
    hdrs = ["worker_process.h"],
    deps = [
        ":hang_watch",
        ":kill_cause",
        ":memory_file",
        "//sim/client:worker_protocol",
        "//sim/core:error_or",
        "//sim/core:process",
        "//sim/plan",
        "//sim/plan:plan_codec",
        "//sim/trace",
    ],
)

cc_library(
    name = "hang_watch",
    srcs = ["hang_watch.cc"],
    hdrs = ["hang_watch.h"],
    deps = [
        "//sim/core:machine_speed",
        "//sim/core:process",
    ],
)

cc_test(
    name = "hang_watch_test",
    size = "medium",
    srcs = ["hang_watch_test.cc"],
    deps = [
        ":hang_watch",
        "//sim/core:machine_speed",
        "@system//:gtest_main",
    ],
)

cc_library(
    name = "live_faults",
    srcs = ["live/live_faults.cc"],
    hdrs = ["live/live_faults.h"],
    deps = [
        ":service_orders",
        "//sim/core:error_or",
        "//sim/core:time",
        "//sim/plan",
        "//sim/plan:fault",
    ],
)

# Everything of the live worker but its main function.
cc_library(
    name = "live_case",
    srcs = [
        "live/client_watch.cc",
        "live/live_case.cc",
        "live/live_case_endings.cc",
        "live/live_case_world.cc",
        "live/live_environment.cc",
        "live/live_peer.cc",
        "live/live_peer_main.cc",
    ],
    hdrs = [
        "live/client_watch.h",
        "live/live_case.h",
        "live/live_environment.h",
        "live/live_peer.h",
        "live/live_state.h",
    ],
    deps = [
        ":daemon",
        ":live_faults",
        ":sandbox",
        ":service_orders",
        ":target",
        "//sim/client:client_task",
        "//sim/client:message_channel",
        "//sim/client:worker_protocol",
        "//sim/core:error_or",
        "//sim/core:process",
        "//sim/core:time",
        "//sim/core:value",
        "//sim/host:injector",
        "//sim/plan",
        "//sim/plan:fault",
        "//sim/plan:operations",
        "//sim/plan:plan_codec",
        "//sim/trace",
        "//sim/world:lasting_world",
        "@system//:dl",
    ],
)

cc_binary(
    name = "live_worker",
    srcs = ["live/live_worker.cc"],
    data = [
        ":service_shim.so",
        "//sim/world:starter",
    ],
    # The dynamic linker must find these definitions of the C library's names before the C library's
    # own.
    linkopts = ["-rdynamic"],
    deps = [
        ":daemon",
        ":live_case",
        ":live_faults",
        ":piped_driver",
        ":sandbox",
        ":target",
        "//sim/client:client_task",
        "//sim/client:message_channel",
        "//sim/client:worker_protocol",
        "//sim/core:error_or",
        "//sim/driver:remote_api",
        "//sim/host:virtual_host",
        "//sim/plan",
        "//sim/plan:plan_codec",
        "//sim/world:lasting_world",
        "@system//:dl",
    ],
)

cc_binary(
    name = "live_worker_test_library.so",
    testonly = 1,
    srcs = ["live/live_worker_test_library.cc"],
    linkshared = 1,
    deps = ["@system//:corosync_headers"],
)

cc_test(
    name = "live_worker_test",
    srcs = ["live/live_worker_test.cc"],
    data = [
        ":live_worker",
        ":live_worker_test_library.so",
        "@system//:corosync_daemon",
        "@system//:libcmap",
    ],
    deps = [
        ":sandbox",
        ":worker_process",
        "//sim/plan:plan_yaml",
        "//sim/trace",
        "@system//:gtest_main",
    ],
)

cc_library(
    name = "worker_target",
    srcs = [
        "killed_worker.cc",
        "worker_target.cc",
    ],
    hdrs = [
        "killed_worker.h",
        "worker_target.h",
    ],
    deps = [
        ":kill_cause",
        ":target",
        ":worker_process",
        "//sim/core:error_or",
        "//sim/core:text",
        "//sim/plan",
        "//sim/trace",
    ],
)

cc_library(
    name = "live_target",
    srcs = ["live/live_target.cc"],
    hdrs = ["live/live_target.h"],
    deps = [
        ":service_offer",
        ":worker_process",
        ":worker_target",
        "//sim/core:error_or",
        "//sim/plan",
    ],
)

cc_library(
    name = "simulated_target",
    srcs = ["simulated/simulated_target.cc"],
    hdrs = ["simulated/simulated_target.h"],
    deps = [
        ":worker_process",
        ":worker_target",
        "//sim/core:error_or",
        "//sim/host:imports",
        "//sim/plan",
        "//sim/trace",
    ],
)

cc_binary(
    name = "event_loop_library.so",
    testonly = 1,
    srcs = ["simulated/event_loop_library.cc"],
    # It takes the other functions from the genuine library, and calls none of them.
    linkopts = [
        "-Wl,--no-as-needed",
        "-l:libcmap.so.4",
    ],
    linkshared = 1,
    deps = ["@system//:corosync_headers"],
)

cc_test(
    name = "in_worlds_test",
    size = "small",
    srcs = ["simulated/in_worlds_test.cc"],
    data = [
        ":event_loop_library.so",
        "//sim/host:libcmapsim_preload.so",
        "//sim/host:worker",
        "//sim/world:first_process",
        "//sim/world:starter",
        "@system//:libcmap",
    ],
    # A sanitizer's malloc is not counted.
    tags = [
        "no-asan",
        "no-tsan",
    ],
    deps = [
        ":test_support",
        "//sim/trace",
        "@system//:gtest_main",
    ],
)

cc_library(
    name = "driver_target",
    srcs = ["driver/driver_target.cc"],
    hdrs = ["driver/driver_target.h"],
    deps = [
        ":worker_process",
        ":worker_target",
        "//sim/core:error_or",
        "//sim/plan",
        "//sim/trace",
    ],
)

cc_library(
    name = "piped_driver",
    srcs = ["driver/piped_driver.cc"],
    hdrs = ["driver/piped_driver.h"],
    deps = [
        ":live_case",
        "//sim/core:error_or",
        "//sim/core:process",
        "//sim/driver:remote_api",
    ],
)

# For benchmarks, and for the test of what they count.
cc_library(
    name = "case_cost",
    srcs = ["simulated/case_cost.cc"],
    hdrs = ["simulated/case_cost.h"],
    deps = [
        ":simulated_target",
        "//sim/client:worker_protocol",
        "//sim/core:error_or",
        "//sim/core:process",
        "//sim/plan",
        "//sim/trace",
    ],
)

cc_library(
    name = "test_support",
    testonly = 1,
    hdrs = ["simulated/test_support.h"],
    deps = [
        ":simulated_target",
        "//sim/plan",
        "//sim/plan:plan_yaml",
        "@system//:gtest",
    ],
)

[
    cc_test(
        name = name,
        size = size,
        srcs = ["simulated/" + name + ".cc"],
        data = data + [
            "//fixtures/plans",
            "//sim/host:worker",
            "@system//:libcmap",
        ],
        tags = tags,
        deps = [
            ":simulated_target",
            ":test_support",
            "//sim/core:value",
            "//sim/plan",
            "//sim/trace",
            "@system//:gtest_main",
        ],
    )
    for name, size, tags, data in [
        # The sanitizer has its own memory, which the worker does not restore.
        (
            "determinism_test",
            "medium",
            ["no-asan"],
            [],
        ),
        (
            "endings_test",
            "medium",
            ["no-asan"],
            ["//fixtures/wrong:%s.so" % end for end in [
                "aborts",
                "crashes",
                "exits",
                "hangs",
                "livelocks",
            ]],
        ),
        (
            "simulated_target_test",
            "small",
            [],
            ["//sim/host:imports_test_library.so"],
        ),
    ]
]

# The sanitizer's malloc can map memory at any time.
cc_test(
    name = "case_cost_test",
    size = "medium",
    srcs = ["simulated/case_cost_test.cc"],
    data = [
        ":stack_bytes.so",
        "//fixtures/plans",
        "//sim/host:worker",
        "@system//:libcmap",
    ],
    tags = ["no-asan"],
    deps = [
        ":case_cost",
        ":test_support",
        "//sim/plan",
        "//sim/plan:plan_yaml",
        "@system//:gtest_main",
    ],
)

# A library that returns old bytes of its stack.
cc_binary(
    name = "stack_bytes.so",
    testonly = 1,
    srcs = ["simulated/stack_bytes.cc"],
    linkopts = [
        "-Wl,--no-as-needed",
        "-lcmap",
        "-Wl,--as-needed",
        "-ldl",
    ],
    linkshared = True,
    linkstatic = True,
    deps = ["@system//:corosync_headers"],
)

cc_test(
    name = "stack_bytes_test",
    size = "small",
    srcs = ["simulated/stack_bytes_test.cc"],
    data = [
        ":stack_bytes.so",
        "//sim/host:worker",
        "@system//:libcmap",
    ],
    tags = ["no-asan"],
    deps = [
        ":test_support",
        "//sim/plan",
        "//sim/plan:plan_yaml",
        "//sim/trace",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "asks_service_test",
    size = "small",
    srcs = ["simulated/asks_service_test.cc"],
    data = [
        "//sim/host:worker",
        "@system//:libcmap",
    ],
    deps = [
        ":test_support",
        "//sim/core:value",
        "//sim/plan",
        "//sim/plan:operations",
        "//sim/trace",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "client_watch_test",
    size = "small",
    srcs = ["live/client_watch_test.cc"],
    deps = [
        ":live_case",
        "@system//:gtest_main",
    ],
)

cc_library(
    name = "live_test_support",
    testonly = 1,
    hdrs = ["live/live_test_support.h"],
    deps = [
        ":live_target",
        ":test_support",
        "//sim/core:error_or",
        "//sim/trace",
        "@system//:gtest",
    ],
)

# Each transport is a shard of its own: most of its time a real daemon is being waited for.
cc_test(
    name = "sim_matches_live_test",
    size = "medium",
    srcs = ["live/sim_matches_live_test.cc"],
    data = [
        ":live_worker",
        "//fixtures/plans",
        "//sim/host:worker",
        "@system//:corosync_daemon",
        "@system//:libcmap",
    ],
    shard_count = 2,
    deps = [
        ":live_target",
        ":live_test_support",
        ":test_support",
        "//conformance/generate",
        "//sim/core:error_or",
        "//sim/plan:plan_yaml",
        "//sim/trace",
        "@system//:gtest_main",
        "@system//:rapidcheck",
    ],
)

cc_test(
    name = "world_target_test",
    srcs = ["live/world_target_test.cc"],
    data = [
        ":live_worker",
        "@system//:corosync_daemon",
        "@system//:libcmap",
    ],
    deps = [
        ":live_target",
        ":live_test_support",
        ":test_support",
        "//conformance/generate",
        "//sim/plan:plan_yaml",
        "@system//:gtest_main",
        "@system//:rapidcheck",
    ],
)

# As above.
cc_test(
    name = "faults_match_live_test",
    size = "medium",
    srcs = ["live/faults_match_live_test.cc"],
    data = [
        ":live_worker",
        "//fixtures/plans",
        "//sim/host:worker",
        "@system//:corosync_daemon",
        "@system//:libcmap",
    ],
    shard_count = 2,
    deps = [
        ":live_faults",
        ":live_target",
        ":live_test_support",
        ":test_support",
        "//conformance/fixed",
        "//sim/plan",
        "//sim/plan:fault",
        "//sim/plan:host_calls",
        "//sim/plan:plan_yaml",
        "//sim/trace",
        "@system//:gtest_main",
    ],
)

# Preloaded into a daemon, to make it break down.
cc_binary(
    name = "wrong_daemon.so",
    testonly = 1,
    srcs = ["daemon/wrong_daemon.cc"],
    linkshared = 1,
    deps = ["@system//:dl"],
)

cc_test(
    name = "lost_daemon_test",
    size = "medium",
    srcs = ["live/lost_daemon_test.cc"],
    data = [
        ":live_worker",
        ":wrong_daemon.so",
        "@system//:corosync_daemon",
        "@system//:libcmap",
    ],
    # A daemon cannot load a shim that is built for a sanitizer.
    tags = [
        "no-asan",
        "no-tsan",
    ],
    deps = [
        ":live_target",
        ":live_test_support",
        ":sandbox",
        ":target",
        "//sim/plan:plan_yaml",
        "//sim/trace",
        "@system//:gtest_main",
    ],
)

cc_library(
    name = "sandbox",
    srcs = ["daemon/sandbox.cc"],
    hdrs = ["daemon/sandbox.h"],
    deps = [
        ":namespace_parts",
        "//sim/core:error_or",
        "//sim/core:process",
    ],
)

cc_library(
    name = "handshake",
    srcs = ["daemon/handshake.cc"],
    hdrs = ["daemon/handshake.h"],
    deps = ["//sim/plan"],
)

cc_library(
    name = "service_offer",
    srcs = ["daemon/service_offer.cc"],
    hdrs = ["daemon/service_offer.h"],
    deps = [
        "//sim/plan",
        "//sim/plan:operations",
    ],
)

cc_library(
    name = "service_probe",
    srcs = ["daemon/service_probe.cc"],
    hdrs = ["daemon/service_probe.h"],
    deps = [
        ":daemon",
        ":handshake",
        ":sandbox",
        ":service_offer",
        "//sim/client:client_task",
        "//sim/core:error_or",
        "//sim/core:pattern",
        "//sim/plan",
        "@system//:dl",
    ],
)

cc_library(
    name = "service_orders",
    hdrs = ["daemon/service_orders.h"],
    deps = [
        "//sim/core:time",
        "//sim/plan",
        "//sim/plan:fault",
        "//sim/server:endpoint",
    ],
)

# Preloaded into the daemon, see its source. It hides its symbols from the daemon.
cc_binary(
    name = "service_shim.so",
    srcs = [
        "daemon/libqb_calls.h",
        "daemon/service_shim.cc",
        "daemon/service_shim.h",
        "daemon/service_shim_calls.cc",
        "daemon/service_shim_memory.cc",
        "daemon/world_shim.cc",
    ],
    linkopts = [
        "-Wl,--as-needed",
        "-Wl,--exclude-libs,ALL",
    ],
    linkshared = 1,
    deps = [
        ":service_orders",
        "//sim/client:worker_protocol",
        "//sim/core:time",
        "//sim/host:injector",
        "//sim/plan",
        "//sim/plan:fault",
        "//sim/server:endpoint",
        "//sim/server:faults",
        "//sim/trace",
        "//sim/wire:framing",
        "//sim/wire:message_faults",
        "//sim/wire:messages",
        "//sim/world:record",
        "//sim/world:service_trace",
        "@system//:dl",
    ],
)

cc_library(
    name = "daemon",
    srcs = [
        "daemon/daemon.cc",
        "daemon/daemon_places.cc",
        "daemon/service_command.cc",
    ],
    hdrs = [
        "daemon/daemon.h",
        "daemon/daemon_places.h",
        "daemon/service_command.h",
    ],
    deps = [
        ":handshake",
        ":sandbox",
        ":service_orders",
        "//sim/core:error_or",
        "//sim/core:process",
        "//sim/core:text",
        "//sim/plan",
    ],
)

cc_test(
    name = "corosync_fixture_test",
    srcs = ["daemon/corosync_fixture_test.cc"],
    data = ["@system//:corosync_daemon"],
    deps = [
        ":daemon",
        ":handshake",
        ":sandbox",
        "@system//:gtest_main",
    ],
)
