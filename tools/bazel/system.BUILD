"""What Debian's packages put under /usr.

Headers are in the compiler's own search path, so that a library is no more
than its link options, and a library of headers is only a name to depend on.
"""

load("@rules_cc//cc:defs.bzl", "cc_library")

package(default_visibility = ["//visibility:public"])

LIBRARY_DIRECTORIES = [
    "lib",
    "lib/*",
    "lib64",
    "local/lib",
    "local/lib64",
]

# --- Tests ---------------------------------------------------------------

cc_library(
    name = "gtest",
    linkopts = [
        "-lgtest",
        "-pthread",
    ],
)

cc_library(
    name = "gtest_main",
    # The main function comes out of an archive, and must stand before the
    # library that it calls.
    linkopts = [
        "-lgtest_main",
        "-lgtest",
        "-pthread",
    ],
)

cc_library(
    name = "gmock",
    linkopts = [
        "-lgmock",
        "-lgtest",
        "-pthread",
    ],
)

# Not position-independent: what contains it must be linkstatic = 1.
cc_library(
    name = "rapidcheck",
    linkopts = ["-lrapidcheck"],
)

cc_library(
    name = "benchmark",
    linkopts = [
        "-lbenchmark",
        "-pthread",
    ],
)

# --- Libraries -----------------------------------------------------------

# The paths of these static libraries. Fedora and RHEL have none of them, and get the shared ones.
STATIC = {
    name: glob(
        ["{}/lib{}.a".format(directory, name) for directory in LIBRARY_DIRECTORIES],
        allow_empty = True,
    )
    for name in [
        "archive",
        "crypto",
        "expat",
    ]
}

cc_library(
    name = "yaml_cpp",
    linkopts = ["-lyaml-cpp"],
)

cc_library(
    name = "fmt",
    linkopts = ["-lfmt"],
)

cc_library(
    name = "archive",
    # The archive: the shared library loads libxml2 and ICU, which takes longer than many a run.
    linkopts = [
        "-l:libarchive.a",
        "-lbz2",
        "-llzma",
        "-lnettle",
        "-lz",
        "-lzstd",
    ] if STATIC["archive"] else ["-larchive"],
)

cc_library(
    name = "expat",
    # The archive: the shared library would ask for glibc 2.36, for this function.
    linkopts = [
        "-l:libexpat.a",
        "-Wl,--wrap=arc4random_buf",
    ] if STATIC["expat"] else ["-lexpat"],
)

cc_library(
    name = "crypto",
    # The archive: of all that libcrypto has, only SHA-256 is used, and loading the rest takes
    # longer than many a run.
    linkopts = ["-l:libcrypto.a"] if STATIC["crypto"] else ["-lcrypto"],
)

cc_library(
    name = "seccomp",
    linkopts = ["-lseccomp"],
)

cc_library(
    name = "dw",
    linkopts = [
        "-ldw",
        "-lelf",
    ],
)

cc_library(name = "cli11")

cc_library(name = "nlohmann_json")

cc_library(name = "expected")

cc_library(
    name = "dl",
    linkopts = ["-ldl"],
)

cc_library(
    name = "rt",
    linkopts = ["-lrt"],
)

cc_library(
    name = "pthread",
    linkopts = ["-pthread"],
)

# --- corosync ------------------------------------------------------------

# The declarations of cmap.h and corotypes.h without -lcmap: a binary that
# loads the libcmap under test must not have another one linked into it.
cc_library(name = "corosync_headers")

# libqb itself, for what speaks real IPC: the server and the client programs.
# Never a dependency of what loads the library under test.
cc_library(
    name = "qb",
    linkopts = ["-lqb"],
)

# The installed client library, for client programs only.
cc_library(
    name = "cmap",
    linkopts = [
        "-lcmap",
        "-lcorosync_common",
    ],
)

# What is tested, for the `data` of the tests that test it: Bazel sees neither
# a new library nor a new daemon through link options. Each may be absent.

filegroup(
    name = "libcmap",
    srcs = glob(
        [
            directory + "/" + library
            for directory in LIBRARY_DIRECTORIES
            for library in [
                "libcmap.so.4",
                "libcorosync_common.so.4",
                "libqb.so.100",
            ]
        ],
        allow_empty = True,
    ),
)

filegroup(
    name = "corosync_daemon",
    srcs = glob(
        [
            directory + "/corosync"
            for directory in [
                "bin",
                "local/sbin",
                "sbin",
            ]
        ],
        allow_empty = True,
    ),
)

filegroup(
    name = "corosync_conf_man_page",
    srcs = glob(
        ["share/man/man5/corosync.conf.5*"],
        allow_empty = True,
    ),
)

filegroup(
    name = "votequorum_man_page",
    srcs = glob(
        ["share/man/man5/votequorum.5*"],
        allow_empty = True,
    ),
)

filegroup(
    name = "cmap_man_pages",
    srcs = glob(
        [
            "share/man/man3/cmap_*.3.gz",
            "share/man/man7/cmap_*.7.gz",
        ],
        allow_empty = True,
    ),
)

filegroup(
    name = "cmap_header",
    srcs = glob(
        ["include/corosync/cmap.h"],  # buildifier: disable=constant-glob
        allow_empty = True,
    ),
)

# Of the C library's calls; where they are not, manpages-dev is not.
filegroup(
    name = "libc_man_pages",
    srcs = glob(
        [
            "share/man/man2/*.2.gz",
            "share/man/man3/calloc.3*.gz",
            "share/man/man3/malloc.3*.gz",
            "share/man/man3/posix_*.3.gz",
            "share/man/man3/pthread_*.3.gz",
            "share/man/man3/realloc.3*.gz",
            "share/man/man3/sem_*.3.gz",
            "share/man/man3/sigwait.3*.gz",
            "share/man/man3/sleep.3*.gz",
            "share/man/man3/usleep.3*.gz",
        ],
        allow_empty = True,
    ),
)
