# This directory has what users' unit tests and fuzz targets link. include/ has the public headers,
# unit/ and fuzz/ the libraries that run them, cc/ the compiler cmapsim-cc, and tests/ their tests.

load("@rules_cc//cc:defs.bzl", "cc_binary", "cc_library")
load("@rules_shell//shell:sh_test.bzl", "sh_test")
load("//tools/bazel:component.bzl", "NO_SANITIZER", "cc_test")

package(default_visibility = ["//visibility:public"])

exports_files([
    "README.md",
    "client.c",
    "cmapsim.pc.in",
    "cmapsim-config.cmake",
    "cmapsim-config-version.cmake.in",
    "cmapsim-fuzz.pc.in",
    "sanitizer_hook.c",
    "sanitizer_hook.h",
])

# Tests of clients of CMAP, each in a world: docs/guides/client_tests.md.
alias(
    name = "testing",
    actual = ":cmapsim_test",
)

# Has the name of the installed library: libcmapsim_test.a, with cmapsim.pc.
cc_library(
    name = "cmapsim_test",
    srcs = [
        "client.c",
        "sanitizer_hook.c",
        "sanitizer_hook.h",
    ],
    # They are listed here so that dependents may include them under clang's layering check too.
    hdrs = ["//testing/include:header_files"],
    data = ["//tools:cmapsim"],
    linkopts = ["-ldl"],
    linkstatic = 1,  # for sanitizer_hook.c
    deps = [
        "//sim/runtime/functions",
        "//sim/world/nesting",
        "//testing/include:headers",
        "//testing/unit:host_table",
    ],
)

# Fuzz targets: docs/guides/fuzzing.md. fuzz_main runs stored inputs, in place of a fuzzer.
[alias(
    name = name,
    actual = ":cmapsim_" + name,
) for name in [
    "fuzz",
    "fuzz_main",
]]

cc_library(
    name = "cmapsim_fuzz",
    srcs = [
        "fuzz.c",
        "sanitizer_hook.c",
        "sanitizer_hook.h",
        "//testing/fuzz:libcmapsim_fuzz_host.so",
    ],
    hdrs = ["//testing/include:header_files"],
    data = ["//conformance/debug:stack_printer"],
    linkopts = ["-Wl,--wrap=__ubsan_handle_dynamic_type_cache_miss,--wrap=__ubsan_handle_dynamic_type_cache_miss_abort"],
    linkstatic = 1,
    deps = [
        "//testing/fuzz:host_header",
        "//testing/include:headers",
    ],
)

cc_library(
    name = "cmapsim_fuzz_main",
    srcs = ["fuzz_main.c"],
    linkstatic = 1,
    deps = [
        ":cmapsim_fuzz",
        "//testing/fuzz:host_header",
    ],
)

# What cmapsim-cc links before a program's own code, and behind it.
[cc_library(
    name = "cmapsim_" + name,
    srcs = ["cc/{}.c".format(name)],
    linkstatic = 1,
    deps = ["//testing/fuzz:host_header"],
) for name in [
    "start",
    "target",
]]

filegroup(
    name = "fuzz_files",
    srcs = [
        "cc/cmapsim-cc",
        "cc/kept.ld",
        ":cmapsim_fuzz",
        ":cmapsim_fuzz_main",
        ":cmapsim_start",
        ":cmapsim_target",
        "//conformance/debug:stack_printer",
        "//testing/fuzz:libcmapsim_fuzz_host.so",
        "//testing/include:header_files",
    ],
)

[sh_test(
    name = name,
    size = size,
    srcs = ["tests/{}.sh".format(name)],
    data = [
        "cmapsim-fuzz.pc.in",
        "tests/cc_testing.sh",
        "tests/fuzz_testing.sh",
        ":fuzz_files",
        "//:fuzz_example",
        "//fixtures/fuzz",
        "//fixtures/stored",
        "//sim/world/kernel/tests:without_dispatch",
        "//tools:cmapsim",
        "//tools/tests:run_testing.sh",
        "@system//:corosync_daemon",
    ],
    tags = NO_SANITIZER,
) for name, size in [
    ("cc_arguments_test", "large"),
    ("cc_forks_test", "medium"),
    ("cc_handles_test", "medium"),
    ("cc_idle_test", "medium"),
    ("cc_limits_test", "medium"),
    ("cc_node_test", "large"),
    ("cc_peers_test", "large"),
    ("cc_real_run_test", "large"),
    ("cc_roles_test", "large"),
    ("cc_services_test", "large"),
    ("cc_status_test", "large"),
    ("cc_test", "large"),
    ("cc_triage_test", "large"),
    ("fuzz_machine_test", "small"),
    ("fuzz_test", "medium"),
    ("libfuzzer_test", "large"),
]]

# Sanitizers have a malloc of their own, which must come before cmapsim's.
cc_test(
    name = "service_test",
    size = "small",
    srcs = [
        "tests/cluster_test.cc",
        "tests/on_call_test.cc",
        "tests/report_test.cc",
        "tests/service_test.cc",
    ],
    tags = NO_SANITIZER,
    deps = [
        ":testing",
        "@system//:cmap",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "property_test",
    size = "small",
    srcs = [
        "tests/property_test.cc",
        "//:fixtures/example_workspace/client/quota.c",
        "//:fixtures/example_workspace/client/quota.h",
    ],
    # RapidCheck is a static library.
    linkstatic = 1,
    tags = NO_SANITIZER,
    deps = [
        ":testing",
        "@system//:cmap",
        "@system//:gtest_main",
        "@system//:rapidcheck",
    ],
)

cc_test(
    name = "engines_test",
    size = "small",
    srcs = ["tests/engines_test.cc"],
    linkstatic = 1,
    tags = NO_SANITIZER,
    deps = [
        ":testing",
        "@system//:cmap",
        "@system//:gtest_main",
        "@system//:rapidcheck",
    ],
)

cc_test(
    name = "verdicts_test",
    size = "small",
    srcs = [
        "tests/evidence_test.cc",
        "tests/leaks_test.cc",
    ],
    copts = ["-g1"],
    linkstatic = 1,
    tags = NO_SANITIZER,
    deps = [
        ":testing",
        "@system//:cmap",
        "@system//:gmock",
        "@system//:gtest_main",
        "@system//:qb",
        "@system//:rapidcheck",
    ],
)

cc_test(
    name = "library_defects_test",
    size = "small",
    srcs = ["tests/library_defects_test.cc"],
    linkopts = ["-rdynamic"],
    linkstatic = 1,
    tags = NO_SANITIZER,
    deps = [
        ":testing",
        "@system//:cmap",
        "@system//:gtest_main",
        "@system//:qb",
    ],
)

sh_test(
    name = "property_in_worlds_test",
    size = "small",
    srcs = ["tests/property_in_worlds_test.sh"],
    data = [
        ":property_test",
        "//tools/tests:run_testing.sh",
    ],
    tags = NO_SANITIZER,
)

cc_binary(
    name = "bad_bodies",
    testonly = 1,
    srcs = ["tests/bad_bodies.cc"],
    deps = [
        ":testing",
        "@system//:cmap",
        "@system//:gmock",
        "@system//:gtest_main",
        "@system//:rapidcheck",
    ],
)

cc_binary(
    name = "real_corosync_tests",
    testonly = 1,
    srcs = ["tests/real_corosync_test.cc"],
    linkopts = ["-lcpg"],
    deps = [
        ":testing",
        "@system//:cmap",
        "@system//:gtest_main",
    ],
)

sh_test(
    name = "real_corosync_test",
    size = "small",
    srcs = ["tests/real_corosync_test.sh"],
    data = [
        ":real_corosync_tests",
        "//tools:cmapsim",
        "@system//:corosync_daemon",
    ],
    tags = NO_SANITIZER,
)

cc_binary(
    name = "cluster_api_tests",
    srcs = ["tests/cluster_api_test.cc"],
    linkopts = [
        "-lcfg",
        "-lcpg",
        "-lquorum",
        "-lvotequorum",
    ],
    deps = [
        ":testing",
        "@system//:gtest_main",
        "@system//:rapidcheck",
    ],
)

sh_test(
    name = "cluster_api_test",
    size = "small",
    srcs = ["tests/cluster_api_test.sh"],
    data = [
        "tests/cluster_api.py",
        "tests/reads_messages.c",
        ":cluster_api_tests",
        ":library_file",
        "//testing/bindings:libcmapsim_test.so",
        "//testing/bindings:pytest_cmapsim.py",
        "//testing/include:header_files",
        "//tools:cmapsim",
        "//tools/tests:run_testing.sh",
        "@system//:corosync_daemon",
    ],
    tags = NO_SANITIZER,
)

cc_binary(
    name = "services_differential",
    testonly = 1,
    srcs = ["tests/services_differential.cc"],
    linkopts = [
        "-lcfg",
        "-lcpg",
        "-lquorum",
        "-lvotequorum",
    ],
    deps = [":testing"],
)

sh_test(
    name = "services_test",
    size = "small",
    srcs = ["tests/services_test.sh"],
    data = [
        "tests/services_client.c",
        ":services_differential",
        "//tools:cmapsim",
        "//tools/tests:run_testing.sh",
        "@system//:corosync_daemon",
    ],
    tags = NO_SANITIZER,
)

filegroup(
    name = "library_file",
    srcs = [":cmapsim_test"],
)

[sh_test(
    name = name,
    size = "small",
    srcs = ["tests/{}.sh".format(name)],
    data = glob(["tests/frameworks/*"]) + [
        ":library_file",
        "//testing/include:header_files",
        "//tools:cmapsim",
        "//tools/tests:run_testing.sh",
    ],
    tags = NO_SANITIZER,
) for name in [
    "frameworks_test",
    "like_check_test",
    "like_cmocka_test",
    "like_gtest_test",
]]

sh_test(
    name = "limits_test",
    size = "small",
    srcs = ["tests/limits_test.sh"],
    data = [
        "tests/limited.c",
        ":library_file",
        "//testing/include:header_files",
        "//tools:cmapsim",
        "//tools/tests:run_testing.sh",
        "@system//:corosync_daemon",
    ],
    tags = NO_SANITIZER,
)

sh_test(
    name = "leaked_memory_test",
    size = "small",
    srcs = ["tests/leaked_memory_test.sh"],
    data = [
        "tests/leaked_memory.c",
        ":library_file",
        "//testing/include:header_files",
        "//tools:cmapsim",
        "//tools/tests:run_testing.sh",
    ],
    tags = NO_SANITIZER,
)

sh_test(
    name = "start_test",
    size = "small",
    srcs = ["tests/start_test.sh"],
    data = [
        "tests/limited.c",
        ":library_file",
        "//testing/include:header_files",
        "//tools:cmapsim",
        "//tools/tests:run_testing.sh",
    ],
    tags = NO_SANITIZER,
)

sh_test(
    name = "bad_bodies_test",
    size = "small",
    srcs = ["tests/bad_bodies_test.sh"],
    data = [
        "tests/bad_bodies.cc",
        ":bad_bodies",
        "//tools/tests:run_testing.sh",
    ],
    tags = NO_SANITIZER,
)
