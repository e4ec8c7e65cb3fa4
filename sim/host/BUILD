load("@rules_cc//cc:defs.bzl", "cc_binary")
load("//tools/bazel:precompiled.bzl", "cc_library", "cc_test")

package(default_visibility = [
    "//conformance/fixed:__subpackages__",
    "//conformance/generate:__subpackages__",
    "//conformance/search:__subpackages__",
    "//conformance/sweep:__subpackages__",
    "//conformance/targets:__subpackages__",
    "//fixtures:__subpackages__",
    "//sim/client:__subpackages__",
    "//sim/driver:__subpackages__",
    "//sim/host:__subpackages__",
    "//sim/testing:__subpackages__",
    "//tools:__subpackages__",
])

# What a preloaded host offers to the program.
exports_files(
    ["process/preload.lds"],
    visibility = ["//sim/driver:__pkg__"],
)

# The tables of interposed calls.
cc_library(
    name = "calls",
    textual_hdrs = [
        "calls/interposed.inc",
        "calls/passing.inc",
    ],
)

cc_library(
    name = "globals",
    hdrs = ["machine/globals.h"],
    deps = ["//sim/core:time"],
)

cc_library(
    name = "real_calls",
    srcs = ["calls/real_calls.cc"],
    hdrs = ["calls/real_calls.h"],
    deps = [
        ":calls",
        ":globals",
        "@system//:dl",
    ],
)

cc_library(
    name = "stack_memory",
    srcs = ["memory/stack_memory.cc"],
    hdrs = ["memory/stack_memory.h"],
    deps = [
        ":real_calls",
        "//sim/plan",
    ],
)

cc_library(
    name = "arena",
    srcs = ["memory/arena.cc"],
    hdrs = ["memory/arena.h"],
)

cc_library(
    name = "descriptors",
    srcs = [
        "files/descriptors.cc",
        "files/pair_files.cc",
        "files/virtual_file.cc",
    ],
    hdrs = [
        "files/descriptors.h",
        "files/pair_files.h",
        "files/virtual_file.h",
    ],
    deps = [":real_calls"],
)

cc_library(
    name = "injector",
    srcs = [
        "machine/caller.cc",
        "machine/forked_children.cc",
        "machine/injector.cc",
        "machine/world_client.cc",
    ],
    hdrs = [
        "machine/caller.h",
        "machine/forked_children.h",
        "machine/injector.h",
        "machine/turns.h",
        "machine/world_client.h",
    ],
    deps = [
        ":globals",
        ":real_calls",
        "//sim/client:worker_protocol",
        "//sim/core:random",
        "//sim/core:time",
        "//sim/plan",
        "//sim/plan:fault",
        "//sim/plan:host_calls",
        "//sim/world",
        "//sim/world:record",
    ],
)

cc_library(
    name = "virtual_host",
    srcs = [
        "calls/descriptor_calls.cc",
        "calls/file_calls.cc",
        "calls/interpose_c11_threads.cc",
        "calls/interpose_descriptors.cc",
        "calls/interpose_files.cc",
        "calls/interpose_folders.cc",
        "calls/interpose_memory.cc",
        "calls/interpose_paths.cc",
        "calls/interpose_processes.cc",
        "calls/interpose_signals.cc",
        "calls/interpose_sockets.cc",
        "calls/interpose_syscall.cc",
        "calls/interpose_thread_data.cc",
        "calls/interpose_threads.cc",
        "calls/interpose_time.cc",
        "calls/interpose_timers.cc",
        "calls/interpose_waiting.cc",
        "calls/interposed.cc",
        "calls/older/signals.cc",
        "calls/socket_calls.cc",
        "files/descriptor_names.cc",
        "files/epoll.cc",
        "files/event_files.cc",
        "files/file_times.cc",
        "files/folder_tree.cc",
        "files/virtual_path.cc",
        "machine/clock_readings.cc",
        "machine/program_work.cc",
        "machine/signals.cc",
        "machine/task_thread.cc",
        "machine/tasks.cc",
        "machine/virtual_host.cc",
        "machine/virtual_host_outside.cc",
        "machine/virtual_host_tasks.cc",
        "memory/target_memory.cc",
        "outside/idle_processes.cc",
        "outside/outside.cc",
        "outside/real_descriptors.cc",
        "process/run_summary.cc",
        "process/told.cc",
        "service/ring_pool.cc",
        "service/virtual_service.cc",
        "service/virtual_service_connect.cc",
        "service/virtual_service_replies.cc",
        "service/virtual_service_requests.cc",
        "sockets/local_datagrams.cc",
        "sockets/local_name.cc",
        "sockets/local_socket.cc",
        "sockets/local_socket_calls.cc",
        "sockets/socket_options.cc",
    ],
    hdrs = [
        "calls/descriptor_calls.h",
        "calls/file_calls.h",
        "calls/interpose.h",
        "calls/interpose_paths.h",
        "calls/same_types.h",
        "calls/socket_calls.h",
        "files/descriptor_names.h",
        "files/epoll.h",
        "files/event_files.h",
        "files/file_times.h",
        "files/folder_streams.h",
        "files/folder_tree.h",
        "files/path_file.h",
        "files/virtual_path.h",
        "guest/needs_world.h",
        "machine/client_timers.h",
        "machine/clock.h",
        "machine/posix_timers.h",
        "machine/signals.h",
        "machine/task_thread.h",
        "machine/tasks.h",
        "machine/timer_settings.h",
        "machine/virtual_host.h",
        "memory/target_memory.h",
        "outside/idle_processes.h",
        "outside/outside.h",
        "outside/real_descriptors.h",
        "process/program.h",
        "process/run_summary.h",
        "process/told.h",
        "service/ring_pool.h",
        "service/ring_spare.h",
        "service/unread_events.h",
        "service/virtual_service.h",
        "sockets/local_name.h",
        "sockets/local_socket.h",
        "sockets/sent_datagrams.h",
    ],
    # What defines the C library's names must not be built with its headers' own inline versions of
    # them, which -c opt and some distributions' compilers turn on: there vsyslog is a call of
    # __vsyslog_chk.
    copts = ["-U_FORTIFY_SOURCE"],
    deps = [
        ":arena",
        ":calls",
        ":descriptors",
        ":globals",
        ":injector",
        ":real_calls",
        ":stack_memory",
        "//sim/client:client_task",
        "//sim/client:worker_protocol",
        "//sim/cmap",
        "//sim/cmap:cluster",
        "//sim/cmap:peer_step",
        "//sim/cmap:store",
        "//sim/cmap:types",
        "//sim/core:random",
        "//sim/core:scheduler",
        "//sim/plan",
        "//sim/plan:fault",
        "//sim/plan:host_calls",
        "//sim/server:endpoint",
        "//sim/trace",
        "//sim/wire:answer",
        "//sim/wire:framing",
        "//sim/wire:map_link",
        "//sim/wire:message_faults",
        "//sim/wire:messages",
        "@system//:dl",
    ],
    # The definitions of the C library's names are there to interpose: nobody else refers to them.
    alwayslink = 1,
)

cc_library(
    name = "imports",
    srcs = ["process/imports.cc"],
    hdrs = ["process/imports.h"],
    deps = [
        ":calls",
        "@system//:expected",
    ],
)

cc_binary(
    name = "imports_test_library.so",
    testonly = 1,
    srcs = ["process/imports_test_library.cc"],
    # Its imports are what is tested: a sanitizer would add its own.
    copts = ["-fno-sanitize=all"],
    linkopts = ["-fno-sanitize=all"],
    linkshared = 1,
)

cc_test(
    name = "imports_test",
    size = "small",
    srcs = ["process/imports_test.cc"],
    data = [
        ":imports_test_library.so",
        "@system//:libcmap",
    ],
    deps = [
        ":imports",
        "@system//:gtest_main",
    ],
)

# How a command speaks with a program that forks for each run.
cc_library(
    name = "run_server_protocol",
    hdrs = ["process/run_server.h"],
)

cc_library(
    name = "count_threads",
    hdrs = ["process/count_threads.h"],
)

# Counts the calls of a process in a world.
cc_library(
    name = "world_program",
    srcs = [
        "process/call_stack.cc",
        "process/crash_record.cc",
        "process/program_end.cc",
        "process/world_program.cc",
        "snapshot/edges.cc",
        "snapshot/entry_hook.cc",
        "snapshot/own_file.cc",
    ],
    hdrs = [
        "process/call_stack.h",
        "process/crash_record.h",
        "process/program_end.h",
        "process/world_program.h",
        "snapshot/edges.h",
        "snapshot/entry_hook.h",
        "snapshot/own_file.h",
    ],
    deps = [
        ":injector",
        ":real_calls",
        ":virtual_host",
        "//sim/client:worker_protocol",
        "//sim/world",
        "//sim/world:record",
        "@system//:dl",
    ],
    alwayslink = 1,
)

cc_library(
    name = "guest_client",
    srcs = ["guest/guest_client.cc"],
    hdrs = ["guest/guest_client.h"],
    deps = [
        ":injector",
        ":real_calls",
        "//sim/core:time",
        "//sim/plan:fault",
        "//sim/world",
        "//sim/world:guest_world",
    ],
)

cc_library(
    name = "guest_case",
    srcs = ["guest/guest_case.cc"],
    hdrs = ["guest/guest_case.h"],
    deps = [
        ":guest_client",
        ":injector",
        ":real_calls",
        ":world_program",
        "//sim/client:client_task",
        "//sim/client:message_channel",
        "//sim/client:worker_protocol",
        "//sim/plan",
        "//sim/trace",
        "//sim/world:guest_world",
    ],
)

# Writes a process's calls of libcmap to its trace.
cc_library(
    name = "process_record",
    srcs = ["process/program_calls.cc"],
    hdrs = ["process/program_calls.h"],
    deps = [
        ":injector",
        ":real_calls",
        ":virtual_host",
        "//sim/client:worker_protocol",
        "//sim/core:value",
        "//sim/plan",
        "//sim/trace",
        "//sim/world",
        "@system//:dl",
    ],
    # Its definitions of libcmap's functions come before libcmap's own.
    alwayslink = 1,
)

# The virtual host in an unmodified program: see preload.cc.
cc_binary(
    name = "libcmapsim_preload.so",
    srcs = [
        "process/preload.cc",
        "process/program_calls.cc",
        "process/program_calls.h",
        "process/program_kernel_calls.cc",
        "process/program_symbols.cc",
        "process/run_notes.cc",
        "process/run_notes.h",
        "process/run_server.cc",
        "process/told_calls.cc",
        "process/told_calls.inc",
        "snapshot/kernel_state.cc",
        "snapshot/kernel_state.h",
        "snapshot/mappings.cc",
        "snapshot/mappings.h",
        "snapshot/rewind.cc",
        "snapshot/rewind.h",
        "snapshot/snapshot.cc",
        "snapshot/snapshot.h",
        "stdio/program_output.cc",
        "stdio/program_stdio.cc",
        "stdio/program_stdio.h",
    ],
    # It is loaded for each run. With a C++ library of its own, and without C++ names for others, it
    # has a tenth of the relocations.
    linkopts = [
        "-Wl,--as-needed",
        "-Wl,--exclude-libs,ALL",
        "-Wl,--version-script=$(location process/preload.lds)",
        # Without it the path of the build is in the file.
        "-Wl,-soname,libcmapsim_preload.so",
        "-l:libstdc++.a",
    ],
    linkshared = 1,
    deps = [
        "process/preload.lds",
        ":count_threads",
        ":descriptors",
        ":injector",
        ":real_calls",
        ":run_server_protocol",
        ":virtual_host",
        ":world_program",
        "//sim/client:worker_protocol",
        "//sim/cmap:store",
        "//sim/core:value",
        "//sim/plan",
        "//sim/plan:host_calls",
        "//sim/plan:plan_codec",
        "//sim/trace",
        "//sim/wire:map_link",
        "//sim/world",
        "@system//:dl",
    ],
)

# One process for each target: see worker.cc. It must link neither libcmap nor libqb.
cc_binary(
    name = "worker",
    srcs = ["process/worker.cc"],
    linkopts = ["-rdynamic"],
    visibility = [
        "//conformance:__subpackages__",
        "//fixtures:__subpackages__",
        "//tools:__subpackages__",
    ],
    deps = [
        ":guest_case",
        ":injector",
        ":real_calls",
        ":stack_memory",
        ":virtual_host",
        "//sim/client:client_task",
        "//sim/client:message_channel",
        "//sim/client:worker_protocol",
        "//sim/cmap",
        "//sim/cmap:store",
        "//sim/plan:plan_codec",
        "//sim/world:guest_world",
    ],
)

cc_test(
    name = "arena_test",
    size = "small",
    srcs = ["memory/arena_test.cc"],
    deps = [
        ":arena",
        "@system//:gtest_main",
        "@system//:rapidcheck",
    ],
)

cc_test(
    name = "descriptors_test",
    size = "small",
    srcs = ["files/descriptors_test.cc"],
    deps = [
        ":descriptors",
        "@system//:gtest_main",
        "@system//:rapidcheck",
    ],
)

# A sanitizer has its own malloc.
cc_test(
    name = "pair_files_test",
    size = "small",
    srcs = ["files/pair_files_test.cc"],
    linkstatic = 1,
    tags = [
        "no-asan",
        "no-tsan",
    ],
    deps = [
        ":descriptors",
        ":virtual_host",
        "@system//:gtest_main",
        "@system//:rapidcheck",
    ],
)

# The sanitizer has a stack of its own making.
cc_test(
    name = "stack_memory_test",
    size = "small",
    srcs = ["memory/stack_memory_test.cc"],
    tags = ["no-asan"],
    deps = [
        ":stack_memory",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "injector_test",
    size = "small",
    srcs = ["machine/injector_test.cc"],
    deps = [
        ":injector",
        "//sim/client:worker_protocol",
        "//sim/core:time",
        "//sim/plan",
        "//sim/plan:fault",
        "//sim/plan:host_calls",
        "@system//:gtest_main",
    ],
)

# Exported, as in the worker: only so does a definition interpose. A sanitizer has definitions of
# its own.
cc_test(
    name = "calls_test",
    size = "small",
    srcs = ["calls/calls_test.cc"],
    linkopts = ["-rdynamic"],
    tags = [
        "no-asan",
        "no-tsan",
    ],
    deps = [
        ":calls",
        ":virtual_host",
        "@system//:dl",
        "@system//:gtest_main",
    ],
)

# A virtual host, and a client of its service, for the tests of their parts.
cc_library(
    name = "test_host",
    testonly = 1,
    hdrs = [
        "machine/test_host.h",
        "service/test_client.h",
    ],
    deps = [
        ":virtual_host",
        "//sim/client:client_task",
        "//sim/client:worker_protocol",
        "//sim/cmap:store",
        "//sim/plan",
        "//sim/plan:fault",
        "//sim/wire:framing",
        "//sim/wire:messages",
        "@system//:gtest",
    ],
)

# As pair_files_test.
[
    cc_test(
        name = name,
        size = "small",
        srcs = [folder + "/" + name + ".cc"],
        linkstatic = 1,
        tags = [
            "no-asan",
            "no-tsan",
        ],
        deps = [
            ":descriptors",
            ":injector",
            ":stack_memory",
            ":test_host",
            ":virtual_host",
            "//sim/client:worker_protocol",
            "//sim/cmap:store",
            "//sim/cmap:types",
            "//sim/core:time",
            "//sim/plan",
            "//sim/plan:fault",
            "//sim/wire:framing",
            "//sim/wire:messages",
            "@system//:gtest_main",
        ],
    )
    for folder, name in [
        ("files", "epoll_test"),
        ("files", "file_times_test"),
        ("machine", "signals_test"),
        ("machine", "tasks_test"),
        ("service", "virtual_service_events_test"),
        ("service", "virtual_service_test"),
    ]
]
