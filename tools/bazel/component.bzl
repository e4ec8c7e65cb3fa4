"""The rules of rules_cc, made quicker by precompiled.bzl and joined.bzl, and the two rules of a component.

    cc_component(name = "judge", deps = ["//conformance/spec"])
    cc_component_tests(deps = [":judge"])

A new source or test needs no line in a BUILD file. All components are public: tools/dev/dependencies says who may
include whom.
"""

load("@rules_cc//cc:defs.bzl", _cc_binary = "cc_binary", _cc_library = "cc_library", _cc_test = "cc_test")
load("//tools/bazel:consumer.bzl", "IN_CONSUMER", "consumer_copts")
load("//tools/bazel:joined.bzl", "joined")
load("//tools/bazel:precompiled.bzl", "if_precompiled")

# What a test needs to run plans: on the virtual host, and beside a real corosync too.
SIMULATED = [
    "//fixtures/plans",
    "//sim/host:worker",
    "@system//:libcmap",
]
LIVE = SIMULATED + [
    "//conformance/targets:live_worker",
    "@system//:corosync_daemon",
]

# A sanitizer has its own malloc, stack and threads: no plan hits them, and no worker puts them
# back.
NO_SANITIZER = [
    "no-asan",
    "no-tsan",
]

# Link options for a program that starts often: it loads neither libstdc++ nor yaml-cpp.
STATIC_CPP = [
    "-l:libyaml-cpp.a",
    "-l:libstdc++.a",
    # Its std::random_device, which nothing calls, would ask for glibc 2.36.
    "-Wl,--wrap=arc4random,--defsym=__wrap_arc4random=0",
]

def _quick(rule, name, header, srcs = [], apart = [], as_one = False, copts = [], deps = [], **kwargs):
    if [src for src in srcs if src.endswith(".c")]:
        rule(name = name, srcs = srcs, copts = copts, deps = deps, **kwargs)
        return
    by_directory = joined(name, srcs, apart)
    quickest = joined(name + "_whole", srcs, apart, as_one = True) if as_one else by_directory
    rule(
        name = name,
        srcs = quickest if IN_CONSUMER else select({
            str(Label("//tools/bazel:use_precompiled")): quickest,
            str(Label("//tools/bazel:only_joined")): quickest,
            str(Label("//tools/bazel:for_editing")): by_directory,
            "//conditions:default": srcs,
        }),
        copts = consumer_copts() + copts + if_precompiled(["-include", "tools/bazel/precompiled/{}.h".format(header)]),
        deps = deps + if_precompiled([str(Label("//tools/bazel:" + header))]),
        **kwargs
    )

def cc_library(name, **kwargs):
    _quick(_cc_library, name, "standard", **kwargs)

def cc_binary(name, linkopts = [], **kwargs):
    # A component brings the shared libraries of all its sources: load only those that are called.
    _quick(_cc_binary, name, "standard", linkopts = ["-Wl,--as-needed"] + linkopts, **kwargs)

def cc_interposing_library(name, archives = [], deps = [], **kwargs):
    """A shared library that users' programs load, and that defines functions of the C library.

    It has a C++ library of its own, and shows no C++ names to others. So it has a tenth of the
    relocations, and shares nothing with the program's C++.

    Args:
      name: the file's name.
      archives: further archives of the system that it contains, such as "libyaml-cpp.a".
      deps: as for cc_binary.
      **kwargs: as for cc_binary.
    """
    script = str(Label("//sim/preload:preload.lds"))
    archives = archives + ["libstdc++.a"]
    cc_binary(
        name = name,
        linkopts = [
            # Not ALL: with GNU ld, Bazel makes archives of cmapsim's own definitions too.
            "-Wl,--exclude-libs=" + ":".join(archives + ["libcrypto.a"]),
            "-Wl,--version-script=$(location {})".format(script),
            # Without it the path of the build is in the file.
            "-Wl,-soname," + name,
        ] + ["-l:" + archive for archive in archives],
        linkshared = 1,
        deps = deps + [script],
        **kwargs
    )

def cc_test(name, deps = [], **kwargs):
    _quick(_cc_test, name, "standard_test", deps = deps + [str(Label("//tools/bazel:default_seed"))], **kwargs)

def cc_component(name, without = [], srcs = [], hdrs = [], **kwargs):
    """One cc_library of all sources in this directory and its subdirectories, except the tests.

    Args:
      name: the directory's name.
      without: patterns of sources that belong to other targets.
      srcs: generated sources.
      hdrs: generated headers.
      **kwargs: as for cc_library, and `apart` and `as_one` as for joined().
    """
    cc_library(
        name = name,
        srcs = native.glob(["**/*.cc"], exclude = ["**/*_test.cc"] + without) + srcs,
        hdrs = native.glob(["**/*.h"]) + hdrs,
        textual_hdrs = native.glob(["**/*.inc"], allow_empty = True),
        visibility = ["//visibility:public"],
        **kwargs
    )

def cc_component_tests(deps, others = {}, **kwargs):
    """The cc_test `:tests` of all *_test.cc in this directory and its subdirectories.

    Args:
      deps: for each test program.
      others: test programs that need something else, or take long: their names, and attributes as for cc_test.
        Their `srcs` are by default NAME.cc.
      **kwargs: for `:tests`, as for cc_test.
    """
    deps = deps + ["@system//:gtest_main", "@system//:rapidcheck"]
    taken = []
    for name, given in others.items():
        attributes = dict(given, deps = deps + given.get("deps", []))
        if "srcs" not in attributes:
            attributes["srcs"] = native.glob(["**/{}.cc".format(name)])
        taken += attributes["srcs"]
        cc_test(name = name, **attributes)
    cc_test(name = "tests", srcs = native.glob(["**/*_test.cc"], exclude = taken), deps = deps, **kwargs)
