"""Rules that test a libcmap or its clients in any workspace that depends on cmapsim.

    load("@cmapsim//conformance:defs.bzl", "cmap_conformance_test")

    cmap_conformance_test(
        name = "libcmap_test",
        library = "//lib:libcmap.so.4",
        shards = 2,
    )

    load("@cmapsim//conformance:defs.bzl", "cmap_client_test")

    cmap_client_test(
        name = "daemon_test",
        program = ":daemon",
    )

For cmap_conformance_test, each clause of the manual pages is a test case in the test's XML.
`--test_filter=GLOB` selects clauses, and `--runs_per_test=N` generates different cases in each run.
Plans and traces of failures are in the test's undeclared outputs
(bazel-testlogs/.../test.outputs/outputs.zip).
"""

load("//conformance/cluster:defs.bzl", _cmap_cluster_test = "cmap_cluster_test")
load("//tools/bazel:for_user.bzl", "FOR_USER", "RUNS", "common_attributes", "is_path", "runs_of", "test_for_user")

cmap_cluster_test = _cmap_cluster_test

# The rule that builds the library may also have other outputs.
def _shared_object(ctx):
    files = [f for f in ctx.files.library if f.basename.endswith(".so") or ".so." in f.basename]
    if len(files) != 1:
        fail("library must provide exactly one shared object, but %s provides %d" % (ctx.attr.library.label, len(files)))
    return files[0]

def _cmap_conformance_test_impl(ctx):
    service = ctx.attr.service
    if ctx.attr.service_command and service not in ["", "both"]:
        # buildifier: disable=print
        print("%s: service = %r is ignored, because service_command is set" % (ctx.label.name, service))
    options = {
        "--service": "" if ctx.attr.service_command else service,
        "--service-command": ctx.expand_location(ctx.attr.service_command, ctx.attr.data),
        "--transport": ctx.attr.transport,
        "--clause": ctx.attr.clause,
        "--library": _shared_object(ctx).short_path if ctx.attr.library else ctx.attr.library_path,
        "--driver": ctx.expand_location(ctx.attr.driver, ctx.attr.data),
        "--corosync": ctx.expand_location(ctx.attr.corosync, ctx.attr.data),
        "--corosync-library-dir": ctx.expand_location(ctx.attr.corosync_library_dir, ctx.attr.data),
        "--expectations": ctx.file.expectations.short_path if ctx.file.expectations else "",
        "--cases": str(ctx.attr.cases) if ctx.attr.cases else "",
    }
    words = [ctx.executable._tool.short_path]
    words += ["%s=%s" % (name, value) for name, value in options.items() if value]
    return test_for_user(ctx, words, [ctx.attr.library, ctx.attr.expectations])

_cmap_conformance_test = rule(
    implementation = _cmap_conformance_test_impl,
    test = True,
    attrs = dict(FOR_USER, **{
        "library": attr.label(allow_files = True),
        "library_path": attr.string(),
        "service": attr.string(values = ["", "sim", "corosync", "served", "both"]),
        "service_command": attr.string(),
        "transport": attr.string(values = ["shm", "socket", "both"]),
        "clause": attr.string(),
        "driver": attr.string(),
        "corosync": attr.string(),
        "corosync_library_dir": attr.string(),
        "expectations": attr.label(allow_single_file = True),
        "cases": attr.int(),
        "_tool": attr.label(
            default = Label("//tools:conformance_test"),
            executable = True,
            cfg = "target",
        ),
        # Without these inputs, Bazel would report "(cached) PASSED" after an update of the
        # installed library.
        "_installed": attr.label_list(
            default = [
                Label("@system//:libcmap"),
                Label("@system//:corosync_daemon"),
            ],
        ),
    }),
)

def cmap_conformance_test(
        name,
        library = None,
        service = None,
        expectations = None,
        cases = 0,
        shards = None,
        transport = "both",
        clause = "*",
        driver = None,
        corosync = None,
        corosync_library_dir = None,
        service_command = None,
        **kwargs):
    """Checks a libcmap or a CMAP service against the manual pages.

    Args:
      name: the name of the test.
      library: the libcmap.so.4 to test, as a label or an absolute path. The default is the
        installed one. If it needs other libraries from the same directory, list them in `data`.
      service: "sim", "corosync" (a real daemon), "both", or "served" (cmapsim's own service,
        running in place of a real daemon). With "corosync" and "both", the test fails if there is
        no daemon. The default is "both" if an attribute or an argument specifies a daemon, and
        "sim" otherwise.
      expectations: the label of a file that lists the library's known departures. The default is
        the file for corosync 3.1.
      cases: the number of cases per target. The default is 10000 with the simulated service, and
        750 with a real one.
      shards: the number of shards into which the cases are split.
      transport: libqb's transport: "shm", "socket" or "both".
      clause: a glob that selects the clauses to check. `--test_filter` overrides it.
      driver: a command that starts a driver (docs/guides/porting.md), which is tested instead of a
        library. For example, use "python3 $(rootpath driver.py)", and list the file in `data`.
      corosync: the real daemon to test, as a path or as `$(rootpath LABEL)` of a file in `data`.
        The default is the installed one.
      corosync_library_dir: the directory that contains the daemon's libraries.
      service_command: a shell command that starts a service other than corosync, which is then
        tested through the library. It overrides `service`. Use `$(rootpath LABEL)` to refer to a
        file in `data`.
      **kwargs: the common test attributes, such as size, timeout, data, args, env and tags.
    """
    library_path = library if is_path(library) else ""
    _cmap_conformance_test(
        name = name,
        library = None if library_path else library,
        library_path = library_path,
        service = service,
        service_command = service_command or "",
        transport = transport,
        clause = clause,
        driver = driver or "",
        corosync = corosync or "",
        corosync_library_dir = corosync_library_dir or "",
        expectations = expectations,
        cases = cases,
        **common_attributes(kwargs, shards, [library_path, corosync, corosync_library_dir], [driver, service_command])
    )

def _corpus_directory(ctx):
    directories = {file.short_path.rpartition("/")[0] or ".": None for file in ctx.files.corpus}.keys()
    if len(directories) > 1:
        fail("corpus files must all be in one directory, but are in %s" % " and ".join(directories))
    return directories[0] if directories else ""

def _cmap_client_test_impl(ctx):
    options = {
        "--plan": ctx.file.plan.short_path if ctx.file.plan else "",
        "--expectations": ctx.file.expectations.short_path if ctx.file.expectations else "",
        "--runs": runs_of(ctx, fuzz_runs = 2000),
        "--corpus": _corpus_directory(ctx),
    }
    program = ctx.attr.program_path
    if ctx.attr.program:
        # The slash prevents a search in PATH.
        program = "./" + ctx.executable.program.short_path
    words = [ctx.executable._tool.short_path, ctx.attr.mode]
    words += ["%s=%s" % (name, value) for name, value in options.items() if value]
    targets = [ctx.attr.program, ctx.attr.plan, ctx.attr.expectations] + ctx.attr.corpus
    return test_for_user(ctx, words + ctx.attr.options, targets, client = program)

_cmap_client_test = rule(
    implementation = _cmap_client_test_impl,
    test = True,
    attrs = dict(FOR_USER, **{
        "program": attr.label(
            allow_files = True,
            executable = True,
            cfg = "target",
        ),
        "program_path": attr.string(),
        "plan": attr.label(allow_single_file = True),
        "expectations": attr.label(allow_single_file = True),
        "mode": attr.string(values = ["sweep", "fuzz"]),
        "runs": RUNS,
        "corpus": attr.label_list(allow_files = [".yaml"]),
        "options": attr.string_list(),
        "_tool": attr.label(
            default = Label("//tools:client_test"),
            executable = True,
            cfg = "target",
        ),
        # As in cmap_conformance_test.
        "_installed": attr.label_list(default = [Label("@system//:libcmap")]),
    }),
)

def cmap_client_test(
        name,
        program,
        plan = None,
        expectations = None,
        mode = "sweep",
        shards = None,
        runs = None,
        corpus = [],
        options = [],
        **kwargs):
    """Searches for faults that break a program that uses libcmap.

    Args:
      name: the name of the test.
      program: the program to test, as a label or an absolute path. Pass its arguments in `args`.
      plan: the label of a plan with the keys that the program needs, and any steps that other
        clients or the service take.
      expectations: the label of a file with your requirements for every run, and the known
        findings.
      mode: "sweep" injects every fault at every fault point, one per run. "fuzz" injects several
        faults per run, generated from a seed.
      shards: the number of shards into which a sweep is split. With "fuzz", each shard uses a
        different seed.
      runs: with "fuzz", the number of runs per shard. The default is 2000.
      corpus: the cases that caused new behaviour in earlier runs of "fuzz". All files must be in
        one directory.
      options: additional options for `cmapsim sweep` or `cmapsim fuzz`.
      **kwargs: the common test attributes, such as size, timeout, args, data and tags. The
        variables in `env` and `env_inherit` are passed to the program.
    """
    program_path = program if is_path(program) else ""
    _cmap_client_test(
        name = name,
        program = None if program_path else program,
        program_path = program_path,
        plan = plan,
        expectations = expectations,
        mode = mode,
        runs = runs,
        corpus = corpus,
        options = options,
        **common_attributes(kwargs, shards, [program_path], [options])
    )
