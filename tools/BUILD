load("@rules_cc//cc:defs.bzl", "cc_binary")
load("@rules_shell//shell:sh_binary.bzl", "sh_binary")
load("@rules_shell//shell:sh_test.bzl", "sh_test")
load("//conformance:defs.bzl", "cmap_client_test", "cmap_conformance_test")
load("//tools/bazel:precompiled.bzl", "cc_test", cc_library = "cc_library_rapidcheck")
load(":run_test.bzl", "run_test")

package(default_visibility = ["//visibility:public"])

cc_binary(
    name = "cmapsim",
    srcs = ["cmapsim.cc"],
    data = [
        "//conformance/targets:live_worker",
        "//sim/driver:libcmapsim_driver.so",
        "//sim/host:libcmapsim_preload.so",
        "//sim/host:worker",
        "//sim/server:corosync",
        "//sim/testing:libcmapsim_tests.so",
        "//sim/world:first_process",
        "//sim/world:starter",
    ],
    deps = [
        ":bazel_test",
        "//conformance/report",
        "//conformance/targets:replay_command",
        "//sim/core:words",
        "//tools/commands",
        "//tools/commands:command_line",
        "//tools/commands:exit_status",
        "//tools/commands:output",
        "//tools/commands:version",
    ],
)

# --- As a test of Bazel ------------------------------------------------------

cc_library(
    name = "bazel_test",
    srcs = ["bazel_variables.cc"],
    hdrs = ["bazel_variables.h"],
    deps = [
        "//sim/core:error_or",
        "//sim/core:text",
    ],
)

cc_library(
    name = "bazel_check",
    srcs = ["bazel_check.cc"],
    hdrs = ["bazel_check.h"],
    deps = [
        ":bazel_test",
        "//tools/commands",
    ],
)

cc_test(
    name = "bazel_variables_test",
    size = "small",
    srcs = ["bazel_variables_test.cc"],
    # RapidCheck, in whose terms properties are declared, is an archive.
    linkstatic = 1,
    deps = [
        ":bazel_check",
        ":bazel_test",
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
    deps = [
        ":bazel_check",
        ":bazel_test",
        "//conformance/fixed",
        "//conformance/report",
        "//conformance/report/page",
        "//sim/core:error_or",
        "//tools/commands",
        "//tools/commands:command_line",
        "//tools/commands:exit_status",
        "//tools/commands:output",
    ],
)

cc_binary(
    name = "client_test",
    srcs = ["client_test_main.cc"],
    data = ["//sim/host:libcmapsim_preload.so"],
    deps = [
        ":bazel_test",
        "//conformance/report",
        "//conformance/report/page",
        "//sim/core:error_or",
        "//tools/commands",
        "//tools/commands:command_line",
        "//tools/commands:exit_status",
        "//tools/commands:output",
    ],
)

sh_test(
    name = "expectations_test",
    size = "medium",
    srcs = ["expectations_test.sh"],
    data = [
        "run_testing.sh",
        ":cmapsim",
        "//fixtures/wrong:dec_does_nothing.so",
        "//fixtures/wrong:right.so",
        "@system//:libcmap",
    ],
    # The libraries are loaded without the sanitizer.
    tags = ["no-asan"],
)

# Most of its time it waits for services.
sh_test(
    name = "service_command_test",
    size = "medium",
    srcs = ["service_command_test.sh"],
    data = [
        "run_testing.sh",
        ":cmapsim",
        "//fixtures/plans",
        "//fixtures/services",
        "@system//:libcmap",
    ],
    # The installed library is loaded without the sanitizer.
    tags = ["no-asan"],
)

sh_test(
    name = "conformance_test_test",
    size = "medium",
    srcs = ["conformance_test_test.sh"],
    data = [
        "run_testing.sh",
        ":conformance_test",
        "//fixtures/wrong:same_handle.so",
        "//fixtures/wrong/unsteady:late_once.so",
        "@system//:libcmap",
    ],
    # As cmapsim_test.
    tags = ["no-asan"],
)

# The library of this machine, as anybody would check theirs.
cmap_conformance_test(
    name = "installed_library_test",
    size = "medium",
    shards = 2,
    # Under a sanitizer the library's memory is checked beside its promises, and the installed one
    # has its defects.
    tags = ["no-asan"],
)

cmap_conformance_test(
    name = "installed_library_live_test",
    size = "medium",
    cases = 1000,
    service = "both",
    # As above.
    tags = ["no-asan"],
)

# cmapsim's own service conforms as a real daemon does.
cmap_conformance_test(
    name = "served_library_test",
    size = "medium",
    cases = 1000,
    service = "served",
    # As above.
    tags = ["no-asan"],
)

# A service that is not corosync, as anybody would judge theirs.
cmap_conformance_test(
    name = "other_service_test",
    size = "medium",
    cases = 50,
    data = [
        "//fixtures/services",
        "//fixtures/services:cmap_server.py",
    ],
    service_command = "$(rootpath //fixtures/services:cmap_server.py)",
    # As above.
    tags = ["no-asan"],
)

# A right client, as anybody would test theirs.
cmap_client_test(
    name = "client_sweep_test",
    size = "small",
    program = "//fixtures/programs/wrong:set_unchecked_right",
    shards = 2,
    # As program_sweep_test.
    tags = ["no-asan"],
)

cmap_client_test(
    name = "client_fuzz_test",
    size = "small",
    mode = "fuzz",
    program = "//fixtures/programs/wrong:set_unchecked_right",
    runs = 300,
    # As above.
    tags = ["no-asan"],
)

sh_test(
    name = "floors_test",
    size = "small",
    srcs = ["floors_test.sh"],
    data = [
        "floors",
        "floors.txt",
        "run_testing.sh",
    ],
)

sh_test(
    name = "prose_test",
    size = "small",
    srcs = ["prose_test.sh"],
    data = [
        "prose",
        "run_testing.sh",
    ],
)

sh_test(
    name = "tidy_test",
    size = "small",
    srcs = ["tidy_test.sh"],
    data = [
        "run_testing.sh",
        "tidy",
    ],
)

sh_test(
    name = "compile_commands_test",
    size = "small",
    srcs = ["compile_commands_test.sh"],
    data = [
        "compile_commands",
        "run_testing.sh",
        "//tools/commands:interrupt.cc",
        "//tools/commands:interrupt.h",
    ],
)

# --- The command --------------------------------------------------------------

sh_test(
    name = "cmapsim_test",
    size = "medium",
    srcs = ["cmapsim_test.sh"],
    data = [
        "run_testing.sh",
        ":cmapsim",
        "//:CHANGELOG.md",
        "//fixtures/plans",
        "//fixtures/wrong:crashes.so",
        "//fixtures/wrong:same_handle.so",
        "@system//:corosync_daemon",
        "@system//:libcmap",
    ],
    # The wrong libraries are loaded without the sanitizer that they would be built with.
    tags = ["no-asan"],
)

# Commands that cmapsim prints run as they are.
sh_test(
    name = "printed_commands_test",
    size = "medium",
    srcs = ["printed_commands_test.sh"],
    data = [
        ":cmapsim",
        "//fixtures/clusters",
        "//fixtures/drivers:sources",
        "//fixtures/plans",
        "//fixtures/wrong:all_stops_after_one.so",
        "@system//:corosync_daemon",
        "@system//:libcmap",
    ],
    tags = ["no-asan"],
)

# Files of earlier versions can be read.
sh_test(
    name = "stored_files_test",
    size = "medium",
    srcs = ["stored_files_test.sh"],
    data = [
        "run_testing.sh",
        ":cmapsim",
        "//fixtures/stored",
        "@system//:corosync_daemon",
        "@system//:libcmap",
    ],
    tags = ["no-asan"],
)

sh_test(
    name = "typed_files_test",
    size = "medium",
    srcs = ["typed_files_test.sh"],
    data = [
        "run_testing.sh",
        ":cmapsim",
        "//fixtures/stored",
        "@system//:libcmap",
    ],
    tags = ["no-asan"],
)

sh_test(
    name = "long_input_test",
    size = "medium",
    srcs = ["long_input_test.sh"],
    data = [
        "run_testing.sh",
        ":cmapsim",
        "//fixtures/wrong:callback_twice.so",
        "@system//:libcmap",
    ],
    tags = ["no-asan"],
)

sh_test(
    name = "terminal_test",
    size = "medium",
    srcs = ["terminal_test.sh"],
    data = [
        "run_testing.sh",
        ":cmapsim",
        "//fixtures/wrong:callback_twice.so",
        "@system//:libcmap",
    ],
    tags = ["no-asan"],
)

# The page is tried in Debian's Chromium.
sh_test(
    name = "report_test",
    size = "medium",
    srcs = ["report_test.sh"],
    data = [
        "run_testing.sh",
        ":cmapsim",
        "//conformance/report/page:browser.mjs",
        "//conformance/report/page:browser_test.mjs",
        "//fixtures/stored",
        "//fixtures/wrong:callback_twice.so",
        "@system//:libcmap",
    ],
    tags = ["no-asan"],
)

# A tree that was built and not installed.
sh_test(
    name = "build_by_path_test",
    size = "medium",
    srcs = ["build_by_path_test.sh"],
    data = [
        "run_testing.sh",
        ":cmapsim",
        "//fixtures/plans",
        "@system//:corosync_daemon",
        "@system//:libcmap",
    ],
    tags = ["no-asan"],
)

# A preloaded sanitizer would have to come before the program's own start.
run_test(
    name = "run_test",
    size = "medium",
    srcs = ["run_test.sh"],
    data = [
        "run_testing.sh",
        ":cmapsim",
        "//fixtures/plans",
        "//fixtures/programs:epoll",
        "//fixtures/programs:spawning",
        "//fixtures/programs:threads",
        "//fixtures/programs:waiting",
        "@system//:corosync_daemon",
        "@system//:libcmap",
    ],
    tags = ["no-asan"],
)

# As run_test.
run_test(
    name = "run_told_test",
    size = "medium",
    srcs = ["run_told_test.sh"],
    data = [
        "run_testing.sh",
        ":cmapsim",
        "//fixtures/plans",
        "//fixtures/programs:others",
        "//fixtures/programs:sampler",
        "@system//:corosync_daemon",
        "@system//:libcmap",
    ],
    tags = ["no-asan"],
)

sh_test(
    name = "program_defects_test",
    size = "medium",
    srcs = ["program_defects_test.sh"],
    data = [
        "run_testing.sh",
        ":cmapsim",
        "//fixtures/programs/wrong",
        "@system//:corosync_daemon",
        "@system//:libcmap",
    ],
    tags = ["no-asan"],
)

sh_test(
    name = "program_findings_test",
    size = "small",
    srcs = ["program_findings_test.sh"],
    data = [
        "run_testing.sh",
        ":cmapsim",
        "//fixtures/plans",
        "//fixtures/programs/wrong:watcher_right",
        "@system//:corosync_daemon",
        "@system//:libcmap",
    ],
    tags = ["no-asan"],
)

# As program_sweep_test.
sh_test(
    name = "program_right_test",
    size = "medium",
    srcs = ["program_right_test.sh"],
    data = [
        "run_testing.sh",
        ":cmapsim",
        "//fixtures/programs/right",
        "@system//:corosync_daemon",
        "@system//:libcmap",
    ],
    tags = ["no-asan"],
)

sh_test(
    name = "program_scripts_test",
    size = "medium",
    srcs = ["program_scripts_test.sh"],
    data = [
        "run_testing.sh",
        ":cmapsim",
        "//fixtures/programs/scripts",
        "//fixtures/programs/wrong",
        "@system//:corosync_daemon",
        "@system//:libcmap",
    ],
    tags = ["no-asan"],
)

sh_test(
    name = "program_daemons_test",
    size = "medium",
    srcs = ["program_daemons_test.sh"],
    data = [
        "run_testing.sh",
        ":cmapsim",
        "//fixtures/plans",
        "//fixtures/plans:run/quorum-device.conf",
        "//fixtures/programs/wrong:member",
        "@system//:corosync_daemon",
        "@system//:libcmap",
    ],
    tags = [
        "no-asan",
        "no-sandbox",  # pacemaker needs a second user
    ],
)

sh_test(
    name = "program_sweep_test",
    size = "medium",
    srcs = ["program_sweep_test.sh"],
    data = [
        "run_testing.sh",
        ":cmapsim",
        "//fixtures/plans",
        "//fixtures/programs:changes_process",
        "//fixtures/programs/wrong",
        "@system//:corosync_daemon",
        "@system//:libcmap",
    ],
    tags = ["no-asan"],
)

# As program_sweep_test.
sh_test(
    name = "program_coverage_test",
    size = "medium",
    srcs = ["program_coverage_test.sh"],
    data = [
        "run_testing.sh",
        ":cmapsim",
        "//fixtures/programs:others",
        "@system//:libcmap",
    ],
    tags = ["no-asan"],
)

# As program_sweep_test.
sh_test(
    name = "program_expectations_test",
    size = "medium",
    srcs = ["program_expectations_test.sh"],
    data = [
        "run_testing.sh",
        ":cmapsim",
        "//fixtures/plans",
        "//fixtures/programs/wrong",
        "@system//:corosync_daemon",
        "@system//:libcmap",
    ],
    tags = ["no-asan"],
)

run_test(
    name = "run_folders_test",
    size = "medium",
    srcs = ["run_folders_test.sh"],
    data = [
        "run_testing.sh",
        ":cmapsim",
        "//fixtures/programs:folders",
        "@system//:libcmap",
    ],
    tags = ["no-asan"],
)

# As run_test.
run_test(
    name = "run_programs_test",
    size = "medium",
    srcs = ["run_programs_test.sh"],
    data = [
        "run_testing.sh",
        ":cmapsim",
        "//fixtures/programs:children",
        "//fixtures/programs:file_times",
        "//fixtures/programs:others",
        "//fixtures/programs:signal_names",
        "//fixtures/programs:sockets",
        "//fixtures/programs:thread_kinds",
        "//fixtures/programs:times",
        "//fixtures/programs:working",
        "@system//:corosync_daemon",
        "@system//:libcmap",
    ],
    tags = ["no-asan"],
)

# As run_test.
run_test(
    name = "run_children_test",
    size = "medium",
    srcs = ["run_children_test.sh"],
    data = [
        "run_testing.sh",
        ":cmapsim",
        "//fixtures/programs:ends",
        "//fixtures/programs:family",
        "//fixtures/programs:input",
        "//fixtures/programs:many_connections",
        "//fixtures/programs:sharing",
        "@system//:corosync_daemon",
        "@system//:libcmap",
    ],
    tags = ["no-asan"],
)

# As run_test.
sh_test(
    name = "run_world_test",
    size = "medium",
    srcs = ["run_world_test.sh"],
    data = [
        "run_testing.sh",
        ":cmapsim",
        "//fixtures/plans",
        "//fixtures/programs:ends",
        "//fixtures/programs:reconnecting",
        "//fixtures/programs:signal_names",
        "//sim/world:calls_test_program",
        "//sim/world:network_test_program",
        "//sim/world:without_dispatch",
        "@system//:libcmap",
    ],
    tags = ["no-asan"],
)

sh_test(
    name = "run_corosync_test",
    size = "medium",
    srcs = ["run_corosync_test.sh"],
    data = [
        "run_testing.sh",
        ":cmapsim",
    ],
    tags = ["no-asan"],
)

sh_test(
    name = "cluster_test",
    size = "medium",
    srcs = ["cluster_test.sh"],
    data = [
        "run_testing.sh",
        ":cmapsim",
        "//fixtures/clusters",
    ],
    tags = ["no-asan"],
)

# As run_test.
run_test(
    name = "run_ends_test",
    size = "medium",
    srcs = ["run_ends_test.sh"],
    data = [
        "run_testing.sh",
        ":cmapsim",
        "//fixtures/programs:clocks",
        "//fixtures/programs:ends",
        "//fixtures/programs:libqb_timer",
        "//fixtures/programs:reconnecting",
        "//fixtures/programs:uses_cmap_last",
        "@system//:corosync_daemon",
        "@system//:libcmap",
    ],
    tags = ["no-asan"],
)

sh_test(
    name = "serve_test",
    size = "medium",
    srcs = ["serve_test.sh"],
    data = [
        "run_testing.sh",
        ":cmapsim",
        "//fixtures/isolation:static_setter",
        "//fixtures/plans",
        "//fixtures/wrong/daemon:without_events",
        "@system//:corosync_daemon",
        "@system//:libcmap",
    ],
    tags = ["no-asan"],
)

# The same program and plan, the same trace: a few runs of each program here, and as many as one
# likes with `bazel run //tools:repeats -- 50`.
REPEATED = [
    ":cmapsim",
    "//fixtures/plans",
    "//fixtures/programs:folders",
    "//fixtures/programs:libqb_timer",
    "//fixtures/programs:others",
    "//fixtures/programs:reconnecting",
    "//fixtures/programs:sampler",
    "//fixtures/programs:sockets",
    "//fixtures/programs:thread_kinds",
    "//fixtures/programs:threads",
    "//fixtures/programs/scripts",
    "@system//:corosync_daemon",
    "@system//:libcmap",
]

sh_binary(
    name = "repeats",
    testonly = 1,
    srcs = ["repeats.sh"],
    data = REPEATED,
)

sh_test(
    name = "repeats_test",
    size = "medium",
    srcs = ["repeats.sh"],
    data = REPEATED,
    tags = ["no-asan"],
)

sh_test(
    name = "serve_users_test",
    size = "small",
    srcs = ["serve_users_test.sh"],
    data = [
        ":cmapsim",
        "@system//:corosync_daemon",
        "@system//:libcmap",
    ],
    # The sandbox has one user.
    tags = [
        "local",
        "no-asan",
    ],
)

sh_test(
    name = "serve_hostile_test",
    size = "medium",
    srcs = ["serve_hostile_test.sh"],
    data = [
        "run_testing.sh",
        ":cmapsim",
        "//fixtures/programs:hostile",
        "@system//:corosync_daemon",
        "@system//:libcmap",
    ],
    tags = ["no-asan"],
)

cc_test(
    name = "run_live_test",
    size = "small",
    srcs = ["run_live_test.cc"],
    data = [
        ":cmapsim",
        "//fixtures/cmapctl:lines.txt",
        "//fixtures/cmapctl:run_lines.sh",
        "//fixtures/programs:close_range",
        "//fixtures/programs:cmap_descriptor",
        "//fixtures/programs:epoll_watcher",
        "//fixtures/programs:sharing",
        "@system//:corosync_daemon",
        "@system//:libcmap",
    ],
    tags = ["no-asan"],
    deps = [
        "//conformance/targets:daemon",
        "//conformance/targets:sandbox",
        "//sim/plan",
        "@system//:gtest_main",
    ],
)

sh_test(
    name = "run_killed_test",
    size = "medium",
    timeout = "long",
    srcs = ["run_killed_test.sh"],
    data = [":cmapsim"],
    tags = ["no-asan"],
)

cc_test(
    name = "isolation_live_test",
    size = "medium",
    timeout = "eternal",
    srcs = ["isolation_live_test.cc"],
    data = [
        ":cmapsim",
        "//fixtures/isolation:children",
        "//fixtures/isolation:static_setter",
        "//fixtures/isolation:under_supervisor",
        "@system//:corosync_daemon",
        "@system//:libcmap",
    ],
    tags = ["no-asan"],
    deps = [
        "//conformance/targets:daemon",
        "//conformance/targets:sandbox",
        "//sim/plan",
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
    srcs = [
        "baseline.cc",
        "baseline_compare.cc",
        "baseline_compare.h",
    ],
    data = ["//sim/host:worker"],
    deps = [
        "//conformance/fixed",
        "//conformance/generate",
        "//conformance/judge",
        "//conformance/search",
        "//conformance/spec",
        "//conformance/sweep",
        "//sim/core:error_or",
        "//sim/core:sha256",
        "//sim/plan:plan_yaml",
        "//sim/trace",
        "//tools/commands",
        "//tools/commands:command_line",
        "//tools/commands:output",
    ],
)

sh_test(
    name = "baseline_test",
    size = "medium",
    srcs = ["baseline_test.sh"],
    data = [
        "run_testing.sh",
        ":baseline",
        "//fixtures/plans",
        "//fixtures/wrong:same_handle.so",
        "@system//:libcmap",
    ],
    # As cmapsim_test.
    tags = ["no-asan"],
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
