# This is the state machine of the service, without I/O and without a clock: keys, iterators and
# trackers.

load("//tools/bazel:component.bzl", "NO_SANITIZER", "cc_component", "cc_component_tests")

cc_component(
    name = "cmap",
    # tools/dev/mutation links a mutant in place of the object of one source.
    apart = glob(["**/*.cc"]),
    deps = ["//sim/plan"],
)

cc_component_tests(
    data = glob(["cluster/*.txt"]),
    others = {
        # It replaces operator new.
        "service_allocation_test": {"tags": NO_SANITIZER},
    },
    deps = [
        ":cmap",
        "@system//:corosync_headers",
    ],
)
