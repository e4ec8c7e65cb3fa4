load("@rules_cc//cc:defs.bzl", "cc_binary")
load("//tools/bazel:precompiled.bzl", "cc_library")

package(default_visibility = [
    "//conformance/targets:__pkg__",
    "//sim/driver:__subpackages__",
    "//sim/host:__subpackages__",
    "//sim/testing:__subpackages__",
    "//tools:__subpackages__",
])

cc_library(
    name = "world",
    hdrs = [
        "guest/guest.h",
        "program_state.h",
        "snapshot/state.h",
        "world.h",
    ],
    deps = [
        "//sim/client:worker_protocol",
        "//sim/core:time",
        "//sim/plan:fault",
        "//sim/plan:host_calls",
    ],
)

# What the service of a world leaves in it.
cc_library(
    name = "service_trace",
    srcs = ["service/service_trace.cc"],
    hdrs = [
        "service/corosync_state.h",
        "service/service_trace.h",
    ],
    visibility = [
        "//conformance/targets:__pkg__",
        "//tools:__subpackages__",
    ],
    deps = [
        ":record",
        ":world",
        "//sim/client:worker_protocol",
        "//sim/core:time",
        "//sim/plan",
        "//sim/plan:fault",
        "//sim/plan:plan_codec",
        "//sim/server:faults",
        "//sim/trace",
    ],
)

cc_library(
    name = "record",
    srcs = [
        "calls/calls.inc",
        "record.cc",
    ],
    hdrs = ["record.h"],
    deps = [
        ":world",
        "//sim/core:error_or",
        "//sim/plan",
        "//sim/plan:fault",
        "//sim/plan:host_calls",
        "//sim/plan:plan_codec",
    ],
)

# A new world for a process that runs already.
cc_library(
    name = "guest_world",
    srcs = ["guest/guest_world.cc"],
    hdrs = ["guest/guest_world.h"],
    deps = [
        ":record",
        ":service_trace",
        ":world",
        "//sim/core:error_or",
        "//sim/core:real_machine",
        "//sim/plan",
        "//sim/plan:plan_codec",
        "//sim/trace",
    ],
)

# What the leader of a cluster is told, and what it records.
cc_library(
    name = "cluster_orders",
    srcs = [
        "cluster/events.cc",
        "cluster/orders.cc",
    ],
    hdrs = [
        "cluster/cluster_plan.h",
        "cluster/events.h",
        "cluster/orders.h",
    ],
    visibility = [
        "//conformance/cluster:__pkg__",
        "//tools:__subpackages__",
    ],
    deps = [
        "//sim/core:text",
        "//sim/core:time",
    ],
)

# A world whose first process runs many cases.
cc_library(
    name = "lasting_world",
    srcs = ["lasting/lasting_world.cc"],
    hdrs = ["lasting/lasting_world.h"],
    deps = [
        ":world",
        "//sim/core:error_or",
        "//sim/core:real_machine",
        "//sim/core:time",
    ],
)

# What each process of a world begins with. It has no C library, and stands where no program is.
cc_binary(
    name = "starter",
    srcs = [
        "calls/calls.cc",
        "calls/calls.h",
        "calls/calls.inc",
        "calls/descriptors.cc",
        "calls/descriptors.h",
        "calls/exchange.h",
        "calls/futex.cc",
        "calls/interfaces.cc",
        "calls/memory.cc",
        "calls/memory.h",
        "calls/netlink.cc",
        "calls/network_calls.cc",
        "calls/network_calls.h",
        "calls/polls.cc",
        "calls/proc.cc",
        "calls/proc.h",
        "calls/processes.cc",
        "calls/processes.h",
        "calls/queues.cc",
        "calls/socket_options.cc",
        "calls/sockets.cc",
        "calls/system.cc",
        "calls/times.cc",
        "clock.cc",
        "clock.h",
        "closing.cc",
        "closing.h",
        "files.cc",
        "files.h",
        "guest/visit.cc",
        "guest/visit.h",
        "kernel.cc",
        "kernel.h",
        "log.cc",
        "log.h",
        "names.cc",
        "names.h",
        "network.cc",
        "network.h",
        "program.cc",
        "program.h",
        "signals.cc",
        "signals.h",
        "snapshot/descriptors.cc",
        "snapshot/descriptors.h",
        "snapshot/gate.cc",
        "snapshot/gate.h",
        "snapshot/pages.cc",
        "snapshot/pages.h",
        "snapshot/snapshot.cc",
        "snapshot/snapshot.h",
        "starter.cc",
        "turn.cc",
        "turn.h",
        "work.cc",
        "work.h",
    ],
    copts = [
        "-O2",
        "-U_FORTIFY_SOURCE",
        "-fno-asynchronous-unwind-tables",
        "-fno-exceptions",
        "-fno-profile-arcs",
        "-fno-rtti",
        "-fno-sanitize=all",
        "-fno-stack-protector",
        "-fno-test-coverage",
        "-fno-threadsafe-statics",
        # It runs on the stack of the program that it interrupts.
        "-mno-red-zone",
    ],
    linkopts = [
        "-fno-sanitize=all",
        "-no-pie",
        "-nostdlib",
        "-static",
        "-Wl,--no-relax",
        # kStarterAddress of calls/processes.h.
        "-Wl,-Ttext-segment=0x7e8000000000",
    ],
    deps = [":world"],
)

cc_binary(
    name = "first_process",
    srcs = [
        "cluster/corosync_library.h",
        "cluster/leader.cc",
        "cluster/leader.h",
        "cluster/links.cc",
        "cluster/links.h",
        "cluster/nodes.cc",
        "cluster/nodes.h",
        "cluster/recorder.h",
        "cluster/watch.cc",
        "cluster/watch.h",
        "first_process.cc",
        "service/corosync_client.cc",
        "service/corosync_client.h",
        "service/corosync_leader.cc",
        "service/corosync_leader.h",
        "service/corosync_orders.cc",
        "service/corosync_service.cc",
        "service/corosync_service.h",
        "service/program_processes.cc",
        "service/program_processes.h",
        "service/service_plan.cc",
        "service/service_plan.h",
        "service/virtual_time.h",
    ],
    linkopts = ["-ldl"],
    deps = [
        ":cluster_orders",
        ":service_trace",
        ":world",
        "//sim/client:worker_protocol",
        "//sim/core:scheduler",
        "//sim/core:time",
        "//sim/core:value",
        "//sim/plan",
        "//sim/plan:fault",
        "//sim/plan:host_calls",
        "//sim/plan:operations",
        "//sim/plan:plan_codec",
        "//sim/server",
        "//sim/server:leader",
        "//sim/trace",
        "//sim/wire:messages",
        "@system//:corosync_headers",
    ],
)

cc_binary(
    name = "calls_test_program",
    testonly = 1,
    srcs = ["calls/calls_test_program.cc"],
    copts = ["-fno-sanitize=all"],
    linkopts = [
        "-fno-sanitize=all",
        "-pthread",
    ],
)

cc_binary(
    name = "network_test_program",
    testonly = 1,
    srcs = ["calls/network_test_program.cc"],
    copts = ["-fno-sanitize=all"],
    linkopts = ["-fno-sanitize=all"],
)

cc_binary(
    name = "without_dispatch",
    testonly = 1,
    srcs = ["without_dispatch.cc"],
    deps = ["@system//:seccomp"],
)
