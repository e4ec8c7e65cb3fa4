load("//tools/bazel:room.bzl", "LIVE", "NO_SANITIZER", "SIMULATED", "cc_binary", "cc_library", "cc_room", "cc_room_tests", "cc_test")

cc_room(
    name = "search",
    without = ["determinism.cc"],
    deps = [
        "//conformance/fixed",
        "@system//:pthread",
    ],
)

cc_room_tests(
    others = {
        # It compiles what it made, and runs it beside a real daemon.
        "c_program_test": {
            "data": LIVE,
            "tags": NO_SANITIZER,
        },
        "evidence_live_test": {
            "data": LIVE,
            "shard_count": 2,
            "tags": NO_SANITIZER,
        },
        "evidence_test": {
            "data": SIMULATED,
            "tags": NO_SANITIZER,
        },
    },
    deps = ["//conformance/report"],
)

# To run 100,000 plans: bazel run //conformance/search:determinism -- --plans=100000
cc_library(
    name = "determinism_main",
    srcs = ["determinism.cc"],
    deps = [
        "//conformance/generate",
        "//conformance/targets",
    ],
)

cc_binary(
    name = "determinism",
    data = SIMULATED,
    visibility = ["//docs:__pkg__"],
    deps = [":determinism_main"],
)

cc_test(
    name = "determinism_share_test",
    args = ["--plans=2000"],
    data = SIMULATED,
    tags = NO_SANITIZER,
    deps = [":determinism_main"],
)
