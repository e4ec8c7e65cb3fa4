"""Makes a test whose printed commands run in the user's workspace: see tools/for_user.sh."""

# The attributes that test_for_user needs, beside the rule's own `_tool` and `_installed`.
FOR_USER = {
    "data": attr.label_list(allow_files = True),
    "env": attr.string_dict(),
    "env_inherit": attr.string_list(),
    "_command": attr.label(default = Label("//tools:cmapsim"), executable = True, cfg = "target"),
    "_for_user": attr.label(default = Label("//tools:for_user.sh"), allow_single_file = True),
}

_NOTE_ON_VARIABLES = ("note: cmapsim gets the variables of env, but libraries, services and nodes " +
                      "get a fixed environment, so that their runs repeat")

_NOT_GIVEN = -1

RUNS = attr.int(default = _NOT_GIVEN)

def runs_of(ctx, fuzz_runs):
    """Chooses the value of --runs.

    Args:
      ctx: of a rule with the attributes `mode` and `runs`.
      fuzz_runs: the default with "fuzz".
    Returns:
      the value, or "" to leave the option out.
    """
    if ctx.attr.runs == _NOT_GIVEN:
        return str(fuzz_runs) if ctx.attr.mode == "fuzz" else ""
    if ctx.attr.mode == "sweep":
        fail("runs has no effect on a sweep; remove runs, or set mode = \"fuzz\"")
    return str(ctx.attr.runs)

def is_path(value):
    """Whether an attribute that takes a label or an absolute path has a path."""
    return type(value) == "string" and value.startswith("/") and not value.startswith("//")

# What can stand before a path in an argument, a variable or a shell's command.
_BEFORE_PATH = " \t\n=:,;'\"@<>(|&"

def _has_absolute_path(text):
    # Bazel replaces these by its own files. Any other variable may hold an absolute path.
    for function in ["execpath", "location", "rlocationpath", "rootpath"]:
        text = text.replace("$(" + function, "")
    if "$" in text or "~/" in text:
        return True
    for separator in _BEFORE_PATH.elems():
        text = text.replace(separator, " ")
    for word in text.split(" "):
        path = word[2:] if word.startswith("-") else word  # as in -f/etc/daemon.conf
        if is_path(path) or path.startswith("///"):  # the latter is of a URL with file:
            return True
    return False

def _may_name_absolute_path(value):
    if type(value) == "select":  # a macro cannot look into it
        return True
    texts = value.values() if type(value) == "dict" else [value] if type(value) == "string" else value
    return any([_has_absolute_path(text) for text in texts or []])

def common_attributes(kwargs, shards, paths, commands):
    """Completes the attributes that every test has.

    Args:
      kwargs: those that the user has given.
      shards: the macros' other name for shard_count.
      paths: the values of attributes that may name a file of the machine. Bazel does not notice
        that such a file has changed, so the test gets the tag "external".
      commands: the values of attributes with commands or options. The test gets that tag too if
        they, `args` or `env` contain an absolute path or a variable.
    Returns:
      the attributes.
    """
    attributes = dict(kwargs)
    if shards != None:
        if kwargs.get("shard_count") != None:
            fail("shards is an alias for shard_count; set only one of them")
        attributes["shard_count"] = shards

    # A macro cannot look into a select().
    names_file = any([type(path) == "select" or (path and not path.startswith("$(")) for path in paths])
    texts = commands + [kwargs.get("args"), kwargs.get("env")]
    if names_file or any([_may_name_absolute_path(value) for value in texts]):
        attributes["tags"] = (kwargs.get("tags") or []) + ["external"]
    return attributes

# `root` goes before each $(rootpath).
def _variables_of(ctx, root = ""):
    variables = {}
    for name, value in ctx.attr.env.items():
        value = ctx.expand_location(value.replace("$(rootpath ", root + "$(rootpath "), ctx.attr.data)
        variables[name] = ctx.expand_make_variables("env", value, {})
    return variables

def with_variables(ctx, command, root = ""):
    """Returns the words with which a shell starts `command` with the variables of `env`."""
    settings = ["%s=%s" % variable for variable in _variables_of(ctx, root).items()]
    return " ".join([quoted(word) for word in (["env"] + settings if settings else []) + [command]])

# cmapsim for the commands that a test with `env` prints.
def _command_with_variables(ctx, runfiles):
    script = ctx.actions.declare_file(ctx.label.name + ".cmapsim")
    words = with_variables(ctx, _in_workspace(ctx.executable._command), "%s/%s/" % (runfiles, ctx.workspace_name))
    ctx.actions.write(script, "#!/bin/sh\nexec %s \"$@\"\n" % words, is_executable = True)
    return script

def _command_path(ctx):
    file = ctx.actions.declare_file(ctx.label.name)
    ctx.actions.write(file, (ctx.label.workspace_name or ctx.workspace_name) + "/tools/cmapsim")
    return [DefaultInfo(runfiles = ctx.runfiles(root_symlinks = {"cmapsim.path": file}))]

command_path = rule(
    implementation = _command_path,
    doc = "Tells test programs where the command is among their runfiles: see testing/client.c.",
)

def quoted(text):
    return "'" + text.replace("'", "'\\''") + "'"

# The path of a built file from the root of the workspace.
def _in_workspace(file):
    return "bazel-bin" + file.path[len(file.root.path):]

def test_for_user(ctx, words, targets, command = None, client = None):
    """Makes a test that runs a program.

    Args:
      ctx: of a rule with the attributes FOR_USER.
      words: the program and its arguments.
      targets: what they need beside `data`, with None for an attribute that is not given. Each
        brings its runfiles along.
      command: a built file that printed commands call in place of cmapsim. It must set the
        variables of `env`.
      client: a program that follows the words behind `--`, and gets the test's variables.
    Returns:
      the rule's providers.
    """
    launcher = ctx.actions.declare_file(ctx.label.name)
    own_runfiles = _in_workspace(launcher) + ".runfiles"
    if not command:
        command = _command_with_variables(ctx, own_runfiles) if ctx.attr.env and not client else ctx.executable._command
    caching = "external" if "external" in ctx.attr.tags else "cached"
    words = [ctx.file._for_user.short_path, caching, own_runfiles, _in_workspace(command)] + words
    words = [quoted(word) for word in words]
    variables = _variables_of(ctx)
    lines = ["#!/bin/sh"]
    if client:
        # With the values, because the printed commands run in a shell that does not have them.
        words += [quoted("--env=%s=%s" % variable) for variable in variables.items()]
        for name in ctx.attr.env_inherit:
            if not name.replace("_", "a").isalnum() or name[0].isdigit():
                fail("invalid name %r in env_inherit; expected only letters, digits and _" % name)
            words.append("${%s+--env=%s}" % (name, name))
        words += ["--", quoted(client)]
    elif variables or ctx.attr.env_inherit:
        lines.append("echo %s >&2" % quoted(_NOTE_ON_VARIABLES))
    lines.append("exec %s \"$@\"\n" % " ".join(words))
    ctx.actions.write(launcher, "\n".join(lines), is_executable = True)
    runfiles = ctx.runfiles(files = [ctx.file._for_user, command] + ctx.files._installed)
    for target in targets + ctx.attr.data + [ctx.attr._tool, ctx.attr._command]:
        if target:
            runfiles = runfiles.merge(ctx.runfiles(transitive_files = target[DefaultInfo].files))
            runfiles = runfiles.merge(target[DefaultInfo].default_runfiles)

    # Like Bazel's own rules, this takes env_inherit from Bazel 5.2 on.
    inherited = [ctx.attr.env_inherit] if ctx.attr.env_inherit else []
    return [
        DefaultInfo(executable = launcher, runfiles = runfiles),
        testing.TestEnvironment(variables, *inherited),
    ]
