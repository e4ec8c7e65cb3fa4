# This directory has the manual. The sources of the programs that write its generated pages and
# test it are in tools/manual.

load("@rules_cc//cc:defs.bzl", "cc_binary")
load("@rules_shell//shell:sh_test.bzl", "sh_test")

# The documents, for the tests that hold them to the truth.
exports_files(glob(["**/*.md"]) + ["recipes/spread.sh"])

MANUAL = glob([
    "**/*.md",
    "**/*.png",
    "corosync/reproducers/*",
    "recipes/**",
    "schemas/*.json",
])

# What tools/install takes.
filegroup(
    name = "installed",
    srcs = MANUAL + ["//tools/manual:man_page.sh"],
    visibility = ["//tools/packaging:__pkg__"],
)

# The documents, and the files that their links and commands name.
DOCUMENTS = MANUAL + [
    "//:CHANGELOG.md",
    "//:CONTRIBUTING.md",
    "//:LICENSE",
    "//:README.md",
    "//:fixtures/example_workspace/README.md",
    "//:sim/README.md",
    "//conformance:README.md",
    "//fixtures/clusters",
    "//fixtures/drivers:sources",
    "//fixtures/example_project",
    "//fixtures/expectations:corosync.yaml",
    "//fixtures/expectations:corosync_cluster.yaml",
    "//fixtures/expectations:corosync_sweep.yaml",
    "//fixtures/expectations:corosync_sweep_ends.yaml",
    "//fixtures/plans",
    "//fixtures/programs/scripts",
    "//fixtures/services",
    "//testing:README.md",
]

sh_test(
    name = "links_test",
    size = "small",
    srcs = ["//tools/manual:links_test.sh"],
    data = DOCUMENTS,
)

sh_test(
    name = "ci_job_test",
    size = "small",
    srcs = ["//tools/manual:ci_job_test.sh"],
    data = [
        "recipes/ci_job.sh",
        "//tools/tests:run_testing.sh",
    ],
)

# Commands in documents run, and print what the documents show.
# `.ci/run --extended` runs them as an ordinary user, in tools/dev/machines.
sh_test(
    name = "commands_test",
    size = "enormous",
    srcs = ["//tools/manual:commands_test.sh"],
    data = DOCUMENTS + [
        "//conformance/differential:campaign",
        "//tools:cmap_test",
        "//tools:cmapsim",
        "//tools:setup",
        "//tools:test",
        "//tools/manual:samples.sh",
        "@system//:corosync_daemon",
    ],
    # What they print of the machine's library is of its own memory, not of the sanitizer's.
    tags = ["no-asan"],
)

# The tutorials print what they show. pacemaker needs a second user, and the sandbox has one.
[sh_test(
    name = "tutorial_{}_test".format(name.replace("-", "_")),
    size = size,
    srcs = ["//tools/manual:tutorials_test.sh"],
    args = ["docs/{}/{}.md".format(directory, name)],
    data = [
        "//tools/manual:samples.sh",
        "{}/{}.md".format(directory, name),
        "//fixtures/clusters",
        "//tools:cmapsim",
        "@system//:corosync_daemon",
    ],
    # newcomer_test builds corosync. Here the installed one is the build.
    env = {
        "BUILD": "/usr",
        "FIRST_HEADING": "Check CMAP",
    } if name == "check-a-build" else {},
    tags = [
        "no-asan",
        "no-sandbox",
    ],
) for directory, name, size in [
    ("tutorials", "check-a-build", "enormous"),
    ("tutorials", "find-a-defect", "large"),
    ("clusters/tutorials", "test-a-cluster-program", "large"),
    ("clusters/tutorials", "your-cluster", "enormous"),
]]

# The reproducers run real daemons in real time, in namespaces of their own.
sh_test(
    name = "reproducers_test",
    size = "enormous",
    srcs = ["//tools/manual:reproducers_test.sh"],
    data = glob(["corosync/reproducers/*"]) + [
        "corosync/findings-corosync.md",
        "//tools/tests:run_testing.sh",
    ],
    tags = ["no-sandbox"],
)

# It reads the whole clone, so its result is never cached.
sh_test(
    name = "newcomer_test",
    size = "enormous",
    srcs = ["//tools/manual:newcomer_test.sh"],
    data = ["//:README.md"],
    tags = [
        "external",
        "local",
        "no-asan",
        "no-tsan",
    ],
)

# Writes departures.md.
cc_binary(
    name = "departures",
    srcs = ["//tools/manual:departures_main.cc"],
    data = ["//fixtures/plans"],
    deps = [
        "//conformance/report",
        "//conformance/spec",
        "//conformance/sweep",
    ],
)

sh_test(
    name = "departures_test",
    size = "small",
    srcs = ["//tools/manual:departures_test.sh"],
    data = [
        "corosync/departures.md",
        ":departures",
    ],
)

# Writes schemas/*.schema.json and clusters/reference/cluster-plans.md.
cc_binary(
    name = "write_schemas",
    srcs = [
        "//tools/manual:cluster_plans.cc",
        "//tools/manual:cluster_plans.h",
        "//tools/manual:schemas_main.cc",
    ],
    copts = ["-O0"],
    deps = [
        "//conformance/cluster",
        "//conformance/compare:schemas",
    ],
)

sh_test(
    name = "schemas_test",
    size = "small",
    srcs = ["//tools/manual:schemas_test.sh"],
    data = glob(["schemas/*.json"]) + [
        "clusters/reference/cluster-plans.md",
        ":write_schemas",
        "//fixtures/clusters",
        "//fixtures/drivers:sources",
        "//fixtures/expectations:corosync.yaml",
        "//fixtures/plans",
        "//tools:cmapsim",
        "//tools/manual:schemas_test.py",
    ],
)

# Each setting of corosync's manual pages has a row in development/settings.md.
sh_test(
    name = "settings_test",
    size = "small",
    srcs = ["//tools/manual:settings_test.sh"],
    args = ["$(rootpaths //fixtures/clusters:checked)"],
    data = [
        "clusters/reference/cluster-plans.md",
        "development/settings.md",
        "//fixtures/clusters:checked",
        "//tools/manual:settings_test.py",
        "@system//:cmap_man_pages",
        "@system//:corosync_conf_man_page",
        "@system//:votequorum_man_page",
    ],
)

# The man page: `bazel build //docs:cmapsim.1`, then `man bazel-bin/docs/cmapsim.1`. It is made from
# the help texts, and not committed. The command is a source here: Bazel would build a tool twice.
genrule(
    name = "man_page",
    srcs = [
        "//tools/manual:man_page.sh",
        "//tools:cmapsim",
    ],
    outs = ["cmapsim.1"],
    cmd = "$(location //tools/manual:man_page.sh) $(location //tools:cmapsim) >$@",
)

sh_test(
    name = "man_page_test",
    size = "small",
    srcs = ["//tools/manual:man_page_test.sh"],
    data = [
        "cmapsim.1",
        "//tools:cmapsim",
        "//tools/tests:run_testing.sh",
    ],
)
