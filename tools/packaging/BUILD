# This directory makes and tests the package and the archive.

load("@rules_shell//shell:sh_test.bzl", "sh_test")

# What tools/install takes from the tree, beside the command itself.
filegroup(
    name = "installed",
    srcs = [
        "completion.bash",
        "completion.sh",
        "module.sh",
        "//:CHANGELOG.md",
        "//:CONTRIBUTING.md",
        "//:LICENSE",
        "//:MODULE.bazel",
        "//:README.md",
        "//:WORKSPACE",
        "//:fixtures/example_workspace/README.md",
        "//:fixtures/example_workspace/cache/cache.cc",
        "//:fixtures/example_workspace/cache/cache.h",
        "//:fixtures/example_workspace/cache/cache_test.cc",
        "//:fixtures/example_workspace/client/Makefile",
        "//:fixtures/example_workspace/client/busy_test.cc",
        "//:fixtures/example_workspace/client/main.c",
        "//:fixtures/example_workspace/client/quota.c",
        "//:fixtures/example_workspace/client/quota.h",
        "//:fixtures/example_workspace/client/quota.yaml",
        "//:fixtures/example_workspace/client/quota_test.cc",
        "//:fixtures/example_workspace/election/CMakeLists.txt",
        "//:fixtures/example_workspace/election/election.cc",
        "//:fixtures/example_workspace/election/election.h",
        "//:fixtures/example_workspace/election/election_test.cc",
        "//:fuzz_example",
        "//conformance:defs.bzl",
        "//conformance/cluster:defs.bzl",
        "//docs:installed",
        "//fixtures/clusters",
        "//fixtures/drivers:sources",
        "//fixtures/example_project",
        "//fixtures/expectations",
        "//fixtures/plans",
        "//fixtures/plans:run/quorum-device.conf",
        "//fixtures/programs/scripts",
        "//fixtures/services",
        "//testing:cmapsim.pc.in",
        "//testing:cmapsim-config.cmake",
        "//testing:cmapsim-config-version.cmake.in",
        "//testing:cmapsim-fuzz.pc.in",
        "//testing:fuzz_files",
        "//testing:library_file",
        "//testing/bindings:libcmapsim_test.so",
        "//testing/bindings:pytest_cmapsim.py",
        "//testing/include:header_files",
        "//tools:client_test",
        "//tools:cluster_runner",
        "//tools:cmap_test",
        "//tools:conformance_test",
        "//tools:for_user.sh",
        "//tools:install",
        "//tools/bazel:for_user.bzl",
        "//tools/bazel:merge_coverage.py",
        "//tools/bazel:repositories.bzl",
        "//tools/bazel:system.BUILD",
    ],
    visibility = [
        "//testing/parity:__pkg__",
        "//testing/tests/tools:__pkg__",
    ],
)

sh_test(
    name = "install_test",
    size = "large",
    srcs = ["install_test.sh"],
    data = [
        ":installed",
        "//tools:cmapsim",
        "//tools/tests:run_testing.sh",
        "@system//:corosync_daemon",
        "@system//:libcmap",
    ],
    # As //tools/tests:cmapsim_test.
    tags = ["no-asan"],
)

sh_test(
    name = "setup_test",
    size = "small",
    srcs = ["setup_test.sh"],
    data = [
        "//docs:guides/install.md",
        "//tools:setup",
        "//tools/tests:run_testing.sh",
    ],
)

sh_test(
    name = "package_test",
    size = "large",
    srcs = ["package_test.sh"],
    data = [
        "archive.sh",
        "control",
        "copyright",
        "fresh_root.sh",
        "in_root.sh",
        "launcher.sh",
        "lintian-overrides",
        ":installed",
        "//tools:cmapsim",
        "//tools:package",
        "//tools/tests:run_testing.sh",
        "@system//:libcmap",
    ],
    # As //tools/tests:cmapsim_test.
    tags = ["no-asan"],
)
