# This directory has the tests of the command, in a directory for each of its subcommands.

load("@rules_shell//shell:sh_binary.bzl", "sh_binary")
load("@rules_shell//shell:sh_test.bzl", "sh_test")
load("//tools/bazel:component.bzl", "LIVE", "NO_SANITIZER", "cc_test")
load("//tools/bazel:parts.bzl", "test_in_parts")

exports_files(["run_testing.sh"])

# What each test of the command gets. None runs with a sanitizer: it would have to come before a
# program's own start, and the libraries are loaded without it.
COMMAND = LIVE + [
    "cluster/cluster_testing.sh",
    "run_testing.sh",
    "//tools:cmapsim",
]

# COMMAND/NAME.sh, and what it needs beside that.
TESTS = {
    "build_by_path_test": [],
    "cluster_calls_test": ["//fixtures/clusters"],
    "cluster_costs_test": [
        "cluster/counts.py",
        "cluster/waiters.py",
    ],
    "cluster_effects_test": [],
    "cluster_files_test": ["//docs:clusters/guides/cluster.md"],
    "cluster_check_test": ["//fixtures/clusters/daemon:defects.so"],
    "cluster_input_test": [
        "//docs:clusters/reference/cluster-plans.md",
        "//fixtures/clusters",
    ],
    "cluster_network_test": ["cluster/network_peer.py"],
    "cluster_no_effect_test": ["//fixtures/clusters"],
    "cluster_power_test": [],
    "cluster_processes_test": [],
    "cluster_test": [
        "//docs:corosync/findings.md",
        "//fixtures/clusters",
    ],
    "cluster_verdicts_test": ["//fixtures/clusters/daemon:defects.so"],
    "cmap_test_test": ["//tools:cmap_test"],
    "cmapsim_test": [
        "//:CHANGELOG.md",
        "//fixtures/drivers:sources",
        "//fixtures/wrong:crashes.so",
        "//fixtures/wrong:same_handle.so",
    ],
    "conformance_test_test": [
        "//tools:conformance_test",
        "//tools:for_user.sh",
        "//fixtures/wrong:same_handle.so",
        "//fixtures/wrong/unsteady:late_once.so",
    ],
    "expectations_test": [
        "//fixtures/wrong:dec_does_nothing.so",
        "//fixtures/wrong:right.so",
    ],
    "failures_test": [],
    "gdb_test": [
        "//fixtures/clusters/daemon:defects.so",
        "//fixtures/programs:debugged",
        "//fixtures/programs:debugged.c",
        "//fixtures/wrong:dec_does_nothing.so",
    ],
    "genuine_test": [
        "//conformance/targets:wrong_daemon.so",
        "//fixtures/drivers:sources",
    ],
    "interposers_test": [
        "//fixtures/drivers:sources",
        "//fixtures/fuzz",
        "//fixtures/stored",
        "//sim/preload:wrongly_linked.so",
        "//sim/preload:wrongly_versioned.so",
        "//testing:fuzz_files",
        "//testing:library_file",
    ],
    "long_input_test": ["//fixtures/wrong:callback_twice.so"],
    "new_library_test": [
        "//fixtures/reimplementation:libcmap.so.4",
        "//fixtures/wrong:libraries",
    ],
    "printed_commands_test": [
        "//fixtures/clusters",
        "//fixtures/drivers:sources",
        "//fixtures/wrong:all_stops_after_one.so",
    ],
    "program_allocators_test": ["//fixtures/programs:others"],
    "program_costs_test": [
        "sweep/count_page_faults.py",
        "//fixtures/programs:joins_threads",
        "//fixtures/programs/wrong",
    ],
    "program_coverage_test": ["//fixtures/programs:others"],
    "program_defects_test": ["//fixtures/programs/wrong"],
    "program_expectations_test": ["//fixtures/programs/wrong"],
    "program_files_test": [
        "sweep/file_operations.py",
        "sweep/watch_directory.py",
    ],
    "program_findings_test": ["//fixtures/programs/wrong:watcher_right"],
    "program_source_test": [
        "//fixtures/programs:debugged",
        "//fixtures/programs:debugged.c",
        "//fixtures/programs/wrong",
        "//fixtures/programs/wrong:sources",
    ],
    "program_instrumented_test": ["//fixtures/programs:others"],
    "program_late_test": ["//fixtures/programs/right"],
    "program_leaks_test": ["//fixtures/programs:others"],
    "program_ordinary_test": ["//fixtures/programs:others"],
    "program_scripts_test": [
        "//fixtures/programs/scripts",
        "//fixtures/programs/wrong",
    ],
    "program_sweep_test": ["//fixtures/programs/wrong"],
    "program_verdicts_test": [
        "//fixtures/programs:others",
        "//fixtures/programs/scripts",
        "//fixtures/programs/wrong",
        "//tools:client_test",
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
        "//fixtures/programs:reconnecting",
        "//sim/world/kernel/tests:calls_test_program",
        "//sim/world/kernel/tests:network_test_program",
        "//sim/world/kernel/tests:sockets_test_program.py",
        "//sim/world/kernel/tests:without_dispatch",
    ],
    "sanitized_build_test": [],
    "serve_hostile_test": ["//fixtures/programs:hostile"],
    "serve_test": [
        "//fixtures/isolation:static_setter",
        "//fixtures/wrong/daemon:without_events",
    ],
    "service_command_test": ["//fixtures/services"],
    "shards_test": [
        "//docs:recipes/spread.sh",
        "//fixtures/programs/wrong",
        "//fixtures/wrong:dec_does_nothing.so",
    ],
    "small_machine_test": ["//fixtures/clusters"],
    "stored_files_test": ["//fixtures/stored"],
    "terminal_test": ["//fixtures/wrong:callback_twice.so"],
    "typed_files_test": ["//fixtures/stored"],
    "unfinished_test": ["//fixtures/wrong:dec_does_nothing.so"],
    "run_children_test": [
        "//fixtures/programs:ends",
        "//fixtures/programs:family",
        "//fixtures/programs:sharing",
    ],
    "run_ends_test": [
        "//fixtures/programs:clocks",
        "//fixtures/programs:ends",
        "//fixtures/programs:reconnecting",
        "//fixtures/programs:uses_cmap_last",
    ],
    "run_directories_test": ["//fixtures/programs:directories"],
    "run_own_files_test": [],
    "run_processes_test": [
        "//sim/world/kernel/tests:descriptors_test_program",
        "//sim/world/kernel/tests:processes_test_program",
        "//sim/world/kernel/tests:threads_test_program",
    ],
    "run_programs_test": [
        "//fixtures/programs:file_times",
        "//fixtures/programs:others",
        "//fixtures/programs:signal_names",
        "//fixtures/programs:sockets",
        "//fixtures/programs:thread_kinds",
        "//fixtures/programs:times",
        "//fixtures/programs:working",
    ],
    "run_stuck_test": ["//fixtures/programs:others"],
    "run_test": [
        "//fixtures/programs:threads",
        "//fixtures/programs:waiting",
    ],
    "wrong_daemons_test": [
        "//conformance/targets:wrong_daemon.so",
        "//fixtures/reimplementation:libcmap.so.4",
    ],
    "run_told_test": [
        "//fixtures/programs:joins_threads",
        "//fixtures/programs:others",
        "//fixtures/programs:sampler",
    ],
}

# The sizes of those that the quick suite leaves out.
SIZES = {
    "failures_test": "enormous",
    "long_input_test": "large",
    "new_library_test": "large",
    "printed_commands_test": "large",
    "program_allocators_test": "large",
    "program_costs_test": "large",
    "program_defects_test": "large",
    "program_files_test": "large",
    "program_scripts_test": "large",
    "program_sweep_test": "large",
    "report_test": "large",
    "run_programs_test": "large",
    "sanitized_build_test": "large",
    "service_command_test": "enormous",
    "shards_test": "large",
}

# Those in two parts, with the size of the first.
DIVIDED = {
    "cluster_calls_test": "large",
    "cluster_check_test": "medium",
    "gdb_test": "large",
    "program_verdicts_test": "large",
    "wrong_daemons_test": "medium",
}

[sh_test(
    name = name,
    size = SIZES.get(name, "medium"),
    srcs = glob(["*/{}.sh".format(name)]),
    data = COMMAND + data,
    tags = NO_SANITIZER,
) for name, data in TESTS.items() if name not in DIVIDED]

[test_in_parts(
    name = name,
    data = COMMAND + TESTS[name],
    program = glob(["*/{}.sh".format(name)])[0],
    sizes = [
        size,
        "enormous",
    ],
    tags = NO_SANITIZER,
) for name, size in DIVIDED.items()]

sh_test(
    name = "matching_test",
    size = "small",
    srcs = ["all/matching_test.sh"],
    data = ["run_testing.sh"],
)

# These need a second user, and the sandbox has one.
sh_test(
    name = "cluster_stored_test",
    srcs = ["cluster/cluster_stored_test.sh"],
    data = COMMAND + ["//fixtures/stored"],
    tags = NO_SANITIZER + ["no-sandbox"],
)

[sh_test(
    name = name,
    size = size,
    srcs = ["cluster/{}.sh".format(name)],
    data = COMMAND + ["//fixtures/clusters"],
    tags = NO_SANITIZER + ["no-sandbox"],
) for name, size in {
    "cluster_invariants_test": "large",
    "cluster_pacemaker_test": "enormous",
    "cluster_real_time_test": "large",
    "cluster_runs_test": "enormous",
    "cluster_summary_test": "large",
    "cluster_table_test": "enormous",
    "cluster_units_test": "large",
    "cluster_user_files_test": "enormous",
}.items()]

test_in_parts(
    name = "cluster_failures_test",
    data = COMMAND + [
        "//conformance/report/page:browser.mjs",
        "//conformance/report/page:table_browser_test.mjs",
        "//fixtures/clusters",
    ],
    program = "cluster/cluster_failures_test.sh",
    sizes = 2 * ["enormous"],
    tags = NO_SANITIZER + ["no-sandbox"],
)

test_in_parts(
    name = "cluster_spelling_test",
    data = COMMAND + ["//fixtures/clusters"],
    program = "cluster/cluster_spelling_test.sh",
    sizes = [
        "large",
        "enormous",
    ],
    tags = NO_SANITIZER + ["no-sandbox"],
)

test_in_parts(
    name = "program_daemons_test",
    data = COMMAND + [
        "//fixtures/plans:run/quorum-device.conf",
        "//fixtures/programs/scripts",
        "//fixtures/programs/wrong:member",
    ],
    program = "sweep/program_daemons_test.sh",
    sizes = [
        "large",
        "enormous",
    ],
    tags = NO_SANITIZER + ["no-sandbox"],
)

test_in_parts(
    name = "program_right_test",
    data = COMMAND + [
        "//fixtures/programs/right",
        "//fixtures/programs/scripts",
    ],
    program = "sweep/program_right_test.sh",
    sizes = ["large"] + 7 * ["enormous"],
    tags = NO_SANITIZER,
)

test_in_parts(
    name = "program_findings_page_test",
    data = COMMAND + [
        "//docs:corosync/findings.md",
        "//fixtures/programs/wrong:watcher_right",
    ],
    program = "sweep/program_findings_page_test.sh",
    sizes = [
        "large",
        "enormous",
    ],
    tags = NO_SANITIZER + ["no-sandbox"],
)

sh_test(
    name = "without_namespaces_test",
    size = "large",
    srcs = ["check/without_namespaces_test.sh"],
    data = COMMAND + [
        "//fixtures/drivers:sources",
        "//fixtures/isolation:without_namespaces",
        "//fixtures/services",
        "//tools:cmap_test",
    ],
    tags = NO_SANITIZER + ["no-sandbox"],
)

sh_test(
    name = "serve_users_test",
    srcs = ["serve/serve_users_test.sh"],
    data = COMMAND,
    tags = NO_SANITIZER + ["local"],
)

# The same program and plan, the same trace: a few runs of each program here, and as many as one
# likes with `bazel run //tools/tests:repeats -- 50`.
REPEATED = COMMAND + [
    "//fixtures/plans:run/quorum-device.conf",
    "//fixtures/programs:directories",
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
    srcs = ["run/repeats.sh"],
    data = REPEATED,
)

sh_test(
    name = "repeats_test",
    srcs = ["run/repeats.sh"],
    data = REPEATED,
    tags = NO_SANITIZER,
)

cc_test(
    name = "live_tests",
    size = "large",
    srcs = glob(["run/*_live_test.cc"]),
    data = COMMAND + [
        "//fixtures/cmapctl:lines.txt",
        "//fixtures/cmapctl:run_lines.sh",
        "//fixtures/isolation:children",
        "//fixtures/isolation:static_setter",
        "//fixtures/isolation:under_supervisor",
        "//fixtures/programs:close_range",
        "//fixtures/programs:cmap_descriptor",
        "//fixtures/programs:sharing",
    ],
    tags = NO_SANITIZER,
    deps = [
        "//conformance/targets",
        "@system//:gtest_main",
    ],
)
