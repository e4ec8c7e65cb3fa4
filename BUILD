# The root package offers the files that tests need from the top of the repository.

exports_files([
    "CHANGELOG.md",
    "CONTRIBUTING.md",
    "LICENSE",
    "MODULE.bazel",
    "README.md",
    "WORKSPACE",
    ".clang-format",
    ".clang-tidy",
    # A workspace of its own, so that Bazel sees no package in it.
    "fixtures/example_workspace/README.md",
    "fixtures/example_workspace/cache/cache.cc",
    "fixtures/example_workspace/cache/cache.h",
    "fixtures/example_workspace/cache/cache_test.cc",
    "fixtures/example_workspace/client/Makefile",
    "fixtures/example_workspace/client/busy_test.cc",
    "fixtures/example_workspace/client/main.c",
    "fixtures/example_workspace/client/quota.c",
    "fixtures/example_workspace/client/quota.h",
    "fixtures/example_workspace/client/quota.yaml",
    "fixtures/example_workspace/client/quota_test.cc",
    "fixtures/example_workspace/election/CMakeLists.txt",
    "fixtures/example_workspace/election/election.cc",
    "fixtures/example_workspace/election/election.h",
    "fixtures/example_workspace/election/election_test.cc",
    "sim/README.md",
])

filegroup(
    name = "fuzz_example",
    srcs = [
        "fixtures/example_workspace/fuzz/limit.c",
        "fixtures/example_workspace/fuzz/limit.h",
        "fixtures/example_workspace/fuzz/limit_fuzzer.c",
        "fixtures/example_workspace/program/nodes.c",
    ],
    visibility = ["//visibility:public"],
)
