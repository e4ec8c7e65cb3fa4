# This directory makes and checks mutants of the reimplementation and of the service.

load("@rules_shell//shell:sh_test.bzl", "sh_test")

# A few mutants, as the campaign runs all of them: docs/development/testing.md.
sh_test(
    name = "mutation_test",
    size = "enormous",
    srcs = ["mutation_test.sh"],
    data = glob([
        "*.jsonl",
        "*.py",
        "*.yaml",
    ]) + [
        "//fixtures/expectations:reimplementation.yaml",
        "//fixtures/reimplementation:libcmap.so.4",
        "//fixtures/reimplementation:objects",
        "//fixtures/reimplementation:sources",
        "//tools:cmapsim",
        "//tools/bazel:standard.h",
        "//tools/dev:mutation",
        "@system//:corosync_headers",
    ],
    # The objects are linked without the sanitizer that they would be built with.
    tags = ["no-asan"],
)

sh_test(
    name = "planted_test",
    size = "small",
    srcs = ["planted_test.sh"],
    data = glob([
        "*.py",
        "*.yaml",
    ]) + [
        "//conformance/fixed_cases:error_codes.yaml",
        "//conformance/spec:clauses",
        "//docs:development/matrix.md",
        "//fixtures/plans",
        "//fixtures/wrong:wrong.bzl",
        "//tools/dev:matrix",
    ],
)
