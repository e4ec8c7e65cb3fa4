load("@rules_shell//shell:sh_binary.bzl", "sh_binary")
load("@rules_shell//shell:sh_test.bzl", "sh_test")
load("//conformance:defs.bzl", "cmap_client_test", "cmap_conformance_test")
load("//tools/bazel:room.bzl", "LIVE", "NO_SANITIZER", "cc_binary", "cc_library", "cc_test")

package(default_visibility = ["//visibility:public"])

cc_binary(
    name = "cmapsim",
    srcs = ["cmapsim.cc"],
    data = [
        "//conformance/targets:live_worker",
        "//sim/driver:libcmapsim_driver.so",
        "//sim/host:worker",
        "//sim/process:libcmapsim_preload.so",
        "//sim/server:corosync",
        "//sim/testing:libcmapsim_tests.so",
        "//sim/init:first_process",
        "//sim/kernel",
    ],
    deps = [":for_bazel"],
)

# --- As a test of Bazel ------------------------------------------------------

cc_library(
    name = "for_bazel",
    srcs = glob(
        ["bazel_*.cc"],
        exclude = ["*_test.cc"],
    ),
    hdrs = glob(["bazel_*.h"]),
    deps = ["//tools/commands"],
)

cc_test(
    name = "bazel_variables_test",
    srcs = ["bazel_variables_test.cc"],
    deps = [
        ":for_bazel",
        "@system//:gtest_main",
    ],
)

cc_binary(
    name = "conformance_test",
    srcs = ["conformance_test_main.cc"],
    data = [
        "//conformance/targets:live_worker",
        "//sim/driver:libcmapsim_driver.so",
        "//sim/host:worker",
        "//sim/server:corosync",
    ],
    deps = [":for_bazel"],
)

cc_binary(
    name = "client_test",
    srcs = ["client_test_main.cc"],
    data = ["//sim/process:libcmapsim_preload.so"],
    deps = [":for_bazel"],
)

cc_binary(
    name = "cluster_runner",
    srcs = ["cluster_runner_main.cc"],
    deps = [":for_bazel"],
)

# The library of this machine, as anybody would check theirs.
cmap_conformance_test(
    name = "installed_library_test",
    shards = 2,
    # Under a sanitizer the library's memory is checked beside its promises, and the installed one
    # has its defects.
    tags = NO_SANITIZER,
)

cmap_conformance_test(
    name = "installed_library_live_test",
    cases = 1000,
    service = "both",
    tags = NO_SANITIZER,
)

# cmapsim's own service conforms as a real daemon does.
cmap_conformance_test(
    name = "served_library_test",
    cases = 1000,
    service = "served",
    tags = NO_SANITIZER,
)

# A service that is not corosync, as anybody would judge theirs.
cmap_conformance_test(
    name = "other_service_test",
    cases = 50,
    data = [
        "//fixtures/services",
        "//fixtures/services:cmap_server.py",
    ],
    service_command = "$(rootpath //fixtures/services:cmap_server.py)",
    tags = NO_SANITIZER,
)

# A right client, as anybody would test theirs.
cmap_client_test(
    name = "client_sweep_test",
    size = "small",
    program = "//fixtures/programs/wrong:set_unchecked_right",
    shards = 2,
    tags = NO_SANITIZER,
)

cmap_client_test(
    name = "client_fuzz_test",
    size = "small",
    mode = "fuzz",
    program = "//fixtures/programs/wrong:set_unchecked_right",
    runs = 300,
    tags = NO_SANITIZER,
)

# --- The scripts of maintainers ------------------------------------------------

[sh_test(
    name = script + "_test",
    size = "small",
    srcs = [script + "_test.sh"],
    data = [
        script,
        "floors.txt",
        "run_testing.sh",
        "//tools/commands:search/status_screen.cc",
        "//tools/commands:search/status_screen.h",
    ],
) for script in [
    "compile_commands",
    "floors",
    "prose",
    "tidy",
]]

# --- The command --------------------------------------------------------------

# What each test of the command gets. None runs with a sanitizer: it would have to come before a
# program's own start, and the libraries are loaded without it.
COMMAND = LIVE + [
    "run_testing.sh",
    ":cmapsim",
]

# NAME.sh, and what it needs beside that.
TESTS = {
    "baseline_test": [
        ":baseline",
        "//fixtures/wrong:same_handle.so",
    ],
    "build_by_path_test": [],
    "cluster_input_test": [
        "cluster_testing.sh",
        "//docs:cluster.md",
        "//fixtures/clusters",
    ],
    "cluster_test": [
        "cluster_testing.sh",
        "//docs:findings.md",
        "//fixtures/clusters",
    ],
    "cluster_verdicts_test": [
        "cluster_testing.sh",
        "//fixtures/clusters/daemon:defects.so",
    ],
    "cmapsim_test": [
        "//:CHANGELOG.md",
        "//fixtures/wrong:crashes.so",
        "//fixtures/wrong:same_handle.so",
    ],
    "conformance_test_test": [
        ":conformance_test",
        "//fixtures/wrong:same_handle.so",
        "//fixtures/wrong/unsteady:late_once.so",
    ],
    "expectations_test": [
        "//fixtures/wrong:dec_does_nothing.so",
        "//fixtures/wrong:right.so",
    ],
    "long_input_test": ["//fixtures/wrong:callback_twice.so"],
    "printed_commands_test": [
        "//fixtures/clusters",
        "//fixtures/drivers:sources",
        "//fixtures/wrong:all_stops_after_one.so",
    ],
    "program_coverage_test": ["//fixtures/programs:others"],
    "program_defects_test": ["//fixtures/programs/wrong"],
    "program_expectations_test": ["//fixtures/programs/wrong"],
    "program_files_test": [],
    "program_findings_test": ["//fixtures/programs/wrong:watcher_right"],
    "program_right_test": ["//fixtures/programs/right"],
    "program_scripts_test": [
        "//fixtures/programs/scripts",
        "//fixtures/programs/wrong",
    ],
    "program_sweep_test": [
        "//fixtures/programs/wrong",
    ],
    "program_verdicts_test": [
        "//fixtures/programs/scripts",
        "//fixtures/programs/wrong",
    ],
    "report_test": [
        "//conformance/report/page:browser.mjs",
        "//conformance/report/page:browser_test.mjs",
        "//fixtures/stored",
        "//fixtures/wrong:callback_twice.so",
    ],
    "run_corosync_test": [],
    "run_killed_test": [],
    "run_world_test": [
        "//fixtures/programs:ends",
        "//fixtures/programs:reconnecting",
        "//fixtures/programs:signal_names",
        "//sim/kernel/tests:calls_test_program",
        "//sim/kernel/tests:network_test_program",
        "//sim/kernel/tests:without_dispatch",
    ],
    "serve_hostile_test": ["//fixtures/programs:hostile"],
    "serve_test": [
        "//fixtures/isolation:static_setter",
        "//fixtures/wrong/daemon:without_events",
    ],
    "service_command_test": ["//fixtures/services"],
    "small_machine_test": ["//fixtures/clusters"],
    "stored_files_test": ["//fixtures/stored"],
    "terminal_test": ["//fixtures/wrong:callback_twice.so"],
    "typed_files_test": ["//fixtures/stored"],
    "run_children_test": [
        "//fixtures/programs:ends",
        "//fixtures/programs:family",
        "//fixtures/programs:input",
        "//fixtures/programs:many_connections",
        "//fixtures/programs:sharing",
    ],
    "run_ends_test": [
        "//fixtures/programs:clocks",
        "//fixtures/programs:ends",
        "//fixtures/programs:libqb_timer",
        "//fixtures/programs:reconnecting",
        "//fixtures/programs:uses_cmap_last",
    ],
    "run_folders_test": ["//fixtures/programs:folders"],
    "run_programs_test": [
        "//fixtures/programs:children",
        "//fixtures/programs:file_times",
        "//fixtures/programs:others",
        "//fixtures/programs:signal_names",
        "//fixtures/programs:sockets",
        "//fixtures/programs:thread_kinds",
        "//fixtures/programs:times",
        "//fixtures/programs:working",
    ],
    "run_test": [
        "//fixtures/programs:epoll",
        "//fixtures/programs:spawning",
        "//fixtures/programs:threads",
        "//fixtures/programs:waiting",
    ],
    "wrong_daemons_test": ["//conformance/targets:wrong_daemon.so"],
    "run_told_test": [
        "//fixtures/programs:others",
        "//fixtures/programs:sampler",
    ],
}

[sh_test(
    name = name,
    srcs = [name + ".sh"],
    data = COMMAND + data,
    tags = NO_SANITIZER,
) for name, data in TESTS.items()]

# These need a second user, and the sandbox has one.
sh_test(
    name = "program_daemons_test",
    srcs = ["program_daemons_test.sh"],
    data = COMMAND + [
        "//fixtures/plans:run/quorum-device.conf",
        "//fixtures/programs/wrong:member",
    ],
    tags = NO_SANITIZER + ["no-sandbox"],
)

sh_test(
    name = "program_findings_page_test",
    srcs = ["program_findings_page_test.sh"],
    data = COMMAND + [
        "//docs:findings.md",
        "//fixtures/programs/wrong:watcher_right",
    ],
    tags = NO_SANITIZER + ["no-sandbox"],
)

sh_test(
    name = "serve_users_test",
    srcs = ["serve_users_test.sh"],
    data = COMMAND,
    tags = NO_SANITIZER + ["local"],
)

# The same program and plan, the same trace: a few runs of each program here, and as many as one
# likes with `bazel run //tools:repeats -- 50`.
REPEATED = COMMAND + [
    "//fixtures/plans:run/quorum-device.conf",
    "//fixtures/programs:folders",
    "//fixtures/programs:libqb_timer",
    "//fixtures/programs:others",
    "//fixtures/programs:reconnecting",
    "//fixtures/programs:sampler",
    "//fixtures/programs:sockets",
    "//fixtures/programs:thread_kinds",
    "//fixtures/programs:threads",
    "//fixtures/programs/scripts",
]

sh_binary(
    name = "repeats",
    testonly = 1,
    srcs = ["repeats.sh"],
    data = REPEATED,
)

sh_test(
    name = "repeats_test",
    srcs = ["repeats.sh"],
    data = REPEATED,
    tags = NO_SANITIZER,
)

cc_test(
    name = "live_tests",
    timeout = "long",
    srcs = glob(["*_live_test.cc"]),
    data = COMMAND + [
        "//fixtures/cmapctl:lines.txt",
        "//fixtures/cmapctl:run_lines.sh",
        "//fixtures/isolation:children",
        "//fixtures/isolation:static_setter",
        "//fixtures/isolation:under_supervisor",
        "//fixtures/programs:close_range",
        "//fixtures/programs:cmap_descriptor",
        "//fixtures/programs:epoll_watcher",
        "//fixtures/programs:sharing",
    ],
    tags = NO_SANITIZER,
    deps = [
        "//conformance/targets",
        "@system//:gtest_main",
    ],
)

alias(
    name = "bench",
    actual = "//tools/bench",
)

# --- What a change leaves as it was --------------------------------------------

cc_binary(
    name = "baseline",
    srcs = glob([
        "baseline*.cc",
        "baseline*.h",
    ]),
    data = ["//sim/host:worker"],
    deps = ["//tools/commands"],
)

exports_files([
    "check",
    "for_user.sh",
    "install",
    "matrix",
    "mutation",
    "package",
    "run_testing.sh",
    "seeds",
    "setup",
    "test",
])
