load("//tools/bazel:room.bzl", "NO_SANITIZER", "SIMULATED", "cc_room", "cc_room_tests")

cc_room(
    name = "generate",
    as_one = True,
    deps = [
        "//conformance/spec",
        "@system//:rapidcheck",
    ],
)

cc_room_tests(
    others = {"simulated_tests": {
        "size": "large",
        "srcs": [
            "added_faults_test.cc",
            "parts_test.cc",
            "reach_test.cc",
            "schedules_test.cc",
        ],
        "data": SIMULATED,
        "tags": NO_SANITIZER,
    }},
    deps = ["//conformance/fixed"],
)
