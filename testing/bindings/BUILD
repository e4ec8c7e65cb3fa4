# This directory has what tests in other languages load: docs/guides/python_and_rust.md.

load("@rules_cc//cc:defs.bzl", "cc_binary")
load("@rules_shell//shell:sh_test.bzl", "sh_test")
load("//tools/bazel:component.bzl", "NO_SANITIZER")

package(default_visibility = ["//visibility:public"])

exports_files(["pytest_cmapsim.py"])

# It is not installed beside libcmapsim_test.a, where -lcmapsim_test would prefer it.
cc_binary(
    name = "libcmapsim_test.so",
    srcs = [
        "//testing:client.c",
        "//testing:sanitizer_hook.c",
        "//testing:sanitizer_hook.h",
    ],
    linkopts = [
        "-ldl",
        "-Wl,-soname,libcmapsim_test.so",
    ],
    linkshared = 1,
    deps = [
        "//sim/runtime/functions",
        "//sim/world/nesting",
        "//testing/include:headers",
        "//testing/unit:host_table",
    ],
)

sh_test(
    name = "like_pytest_test",
    size = "small",
    srcs = ["like_pytest_test.sh"],
    data = [
        "like_pytest.py",
        "pytest_cmapsim.py",
        ":libcmapsim_test.so",
        "//tools:cmapsim",
        "//tools/tests:run_testing.sh",
    ],
    tags = NO_SANITIZER,
)

sh_test(
    name = "bindings_test",
    size = "small",
    srcs = ["bindings_test.sh"],
    data = [
        "outcomes.py",
        "pytest_cmapsim.py",
        ":libcmapsim_test.so",
        "//fixtures/example_project",
        "//testing:library_file",
        "//tools:cmapsim",
        "//tools/tests:run_testing.sh",
    ],
    tags = NO_SANITIZER,
)
