# This directory runs the code under test: on the virtual host (simulated/), beside a real daemon
# (live/, with shim/ and daemon/), or through a driver. worker_process.h has the bounds for hangs,
# jobs.h the parallel jobs, and live/live_worlds.cc the use of snapshots.

load("@rules_cc//cc:defs.bzl", plain_cc_binary = "cc_binary")
load("//tools/bazel:component.bzl", "LIVE", "NO_SANITIZER", "SIMULATED", "cc_binary", "cc_component", "cc_component_tests")

package(default_visibility = ["//visibility:public"])

SHIM = glob(["shim/*.cc"])

LIVE_WORKER = ["live/live_worker.cc"]

# Only tests measure what a case costs.
CASE_COST = ["simulated/case_cost.cc"]

# For a library that takes the other functions from the genuine one, and calls none of them by its
# name.
WITH_GENUINE = [
    "-Wl,--no-as-needed",
    "-l:libcmap.so.4",
]

# Libraries that tests load, and how they are linked.
TEST_LIBRARIES = {
    # Preloaded into a daemon, to make it break down.
    "daemon/wrong_daemon.cc": ["-ldl"],
    "live/live_worker_test_library.cc": [],
    "simulated/event_loop_library.cc": WITH_GENUINE,
    "simulated/raw_call_library.cc": WITH_GENUINE,
    "simulated/reader_library.cc": WITH_GENUINE,
    "simulated/runtime_library.cc": WITH_GENUINE,
    "simulated/stack_bytes.cc": [
        "-Wl,--no-as-needed",
        "-lcmap",
        "-Wl,--as-needed",
        "-ldl",
    ],
}

cc_component(
    name = "targets",
    # Only the live worker links the rest of live/, and the pipes to a driver.
    apart = [
        "driver/piped_driver.cc",
        "live/real_time/client_watch.cc",
        "live/live_faults.cc",
        "live/live_target.cc",
    ],
    without = SHIM + LIVE_WORKER + CASE_COST + TEST_LIBRARIES.keys(),
    deps = [
        "//sim/host",
        "//sim/preload/driver",
        "//sim/world",
        "//sim/world/init/persistent",
    ],
)

cc_binary(
    name = "live_worker",
    srcs = LIVE_WORKER,
    data = [
        ":service_shim.so",
        "//sim/world/kernel",
    ],
    # The dynamic linker must find these definitions of the C library's names before the C library's
    # own.
    linkopts = ["-rdynamic"],
    deps = [
        ":targets",
        "//sim/injection/counted:definitions",
    ],
)

# Preloaded into the daemon, see its source. It hides its symbols from the daemon.
cc_binary(
    name = "service_shim.so",
    srcs = SHIM,
    linkopts = ["-Wl,--exclude-libs,ALL"],
    linkshared = 1,
    deps = [":targets"],
)

[plain_cc_binary(
    name = source.rpartition("/")[2][:-3] + ".so",
    testonly = 1,
    srcs = [source],
    linkopts = linkopts,
    linkshared = 1,
    deps = ["@system//:corosync_headers"],
) for source, linkopts in TEST_LIBRARIES.items()]

# Each transport is a shard of its own: most of its time a real daemon is being waited for.
BESIDE_DAEMON = {
    "data": LIVE,
    "deps": [
        "//conformance/fixed_cases",
        "//conformance/properties",
    ],
    "shard_count": 2,
}

cc_component_tests(
    data = SIMULATED + ["//sim/host:imports_test_library.so"],
    others = {
        "faults_match_live_test": dict(
            BESIDE_DAEMON,
            data = LIVE + [":reader_library.so"],
        ),
        "sim_matches_live_test": dict(
            BESIDE_DAEMON,
            size = "large",
        ),
        "live_tests": {
            "size": "large",
            "srcs": [
                "live/live_worker_test.cc",
                "live/lost_daemon_test.cc",
                "live/world_target_test.cc",
            ],
            "data": LIVE + [
                ":live_worker_test_library.so",
                ":wrong_daemon.so",
            ],
            "deps": ["//conformance/properties"],
            "tags": NO_SANITIZER,
        },
        "corosync_fixture_test": {"data": ["@system//:corosync_daemon"]},
        "simulated_tests": {
            "srcs": glob(
                ["simulated/*_test.cc"],
                exclude = ["simulated/simulated_target_test.cc"],
            ) + CASE_COST,
            "data": SIMULATED + [
                ":event_loop_library.so",
                ":raw_call_library.so",
                ":reader_library.so",
                ":runtime_library.so",
                ":stack_bytes.so",
                "//fixtures/plans:fault_traces",
                "//fixtures/programs:plan_client",
                "//tools:cmapsim",
            ] + ["//fixtures/wrong:%s.so" % end for end in [
                "aborts",
                "crashes",
                "exits",
                "hangs",
                "livelocks",
            ]],
            "tags": NO_SANITIZER,
        },
    },
    deps = [":targets"],
)
