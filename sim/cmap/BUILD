load("//tools/bazel:room.bzl", "NO_SANITIZER", "cc_room", "cc_room_tests")

cc_room(
    name = "cmap",
    # tools/dev/mutation links a mutant in place of the object of one source.
    apart = glob(["**/*.cc"]),
    deps = ["//sim/plan"],
)

cc_room_tests(
    data = glob(["cluster/*.txt"]),
    others = {
        # It replaces operator new.
        "service_allocation_test": {"tags": NO_SANITIZER},
        "service_model_test": {"env": {"RC_PARAMS": "seed=1 max_success=1000"}},
    },
    deps = [
        ":cmap",
        "//sim/plan:generators",
        "@system//:corosync_headers",
    ],
)
