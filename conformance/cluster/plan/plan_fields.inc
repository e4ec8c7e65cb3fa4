// The fields of a cluster's plan, in the order in which they are read and written. The schema and
// docs/clusters/reference/cluster-plans.md come from these rows: `bazel run //docs:write_schemas`.
//
//   PLAIN(member of ClusterPlan, unit of units.h, help)
//   OWN(name, statement of plan_parse.cc that reads it, expression of plan_format.cc that gives its
//       text or none, JSON Schema, help)

OWN(nodes, GIVEN(ReadNodes), plan.configuration.empty() ? NodesText(plan, true) : "",
    R"({"type": ["integer", "array"], "minimum": 1, "maximum": 64, "minItems": 1, "maxItems": 64,
        "items": {"$ref": "#/definitions/node"}})",
    "The names or the number of nodes.")
OWN(configuration, GIVEN(ReadConfiguration), PathText(plan.configuration), R"({"type": "string"})",
    "Instead of `nodes`: a `corosync.conf`, relative to the plan.")
OWN(hosts, GIVEN(ReadHosts), NodesText(plan, false),
    R"({"type": "array", "items": {"$ref": "#/definitions/node"}})",
    "Additional machines without corosync.")
OWN(corosync, GIVEN(ReadCorosync), SectionsText(plan.corosync), Sections().schema,
    "Sections that are appended to `corosync.conf`, and override it.")
// ReadPacemaker reads these seven together, because they depend on each other.
OWN(cib, ReadPacemaker(map, source_, plan_), PathText(plan.cib), R"({"type": "string"})",
    "The path of a CIB. pacemaker starts on each node after corosync.")
OWN(resources, , ResourcesText(plan),
    R"({"type": "object", "additionalProperties": {"$ref": "#/definitions/resource"}})",
    "A map from CIB ids to what is expected of them. A group or a clone stands for its primitives.")
OWN(attributes, , AttributesText(plan), R"({"type": "object", "additionalProperties": {"type": "object"}})",
    "Node attributes for the rules of the CIB, by node: `{alpha: {site: east}}`.")
OWN(sbd, , SbdText(plan),
    R"js({"type": ["string", "object", "boolean"],
          "propertyNames": {"pattern": "^(file|msgwait|watchdog|TimeoutStartSec|SBD_.*)$"}})js",
    "The path of sbd's settings, a map of them, `true` for Debian's, or `false`.")
OWN(disks, , plan.disks.empty() ? "" : FormatScalars(plan.disks), Texts("").schema,
    "Paths below `/dev` of up to eight disks of 64 MiB, which all nodes share.")
OWN(boot, , BootText(plan.boot), R"({"anyOf": [{"const": "never"}, )" + Duration().schema + "]}",
    "The time from a reset until the node's corosync starts, by default 60s, or `never`.")
OWN(watchdog, , plan.watchdog == 0 ? "" : FormatDuration(plan.watchdog), Duration().schema,
    "Whole seconds up to 1h, for a watchdog as in Proxmox, without sbd.")
PLAIN(rings, Number("N", 1, kMostPlannedRings), "With `nodes`: the knet links of each, 1 (the default) to 8.")
PLAIN(latency, Duration(), "The delay of each datagram, by default 200us.")
PLAIN(jitter, Duration(), "A random time up to this one is added to each delay.")
PLAIN(ordered, Truth(),
      "With `true`, links keep datagrams in order, as most real ones do. Otherwise `jitter` reorders "
      "them.")
PLAIN(loss, Share(), "The packet loss, such as `0.5%`.")
PLAIN(turns, Share(),
      "The chance of a thread switch after a program's system call, once the cluster has formed.")
PLAIN(seed, Seed(),
      "The random seed, which `--seed` overrides. Only its last nine digits affect how the cluster "
      "forms.")
PLAIN(first, Nodes(Among::kMembers),
      "Nodes that start 100ms before the others. One of them becomes pacemaker's DC.")
PLAIN(clock_offset, Duration(), "How far the wall clock of all nodes is ahead of the usual date.")
PLAIN(talk, Choice("amount", kTalkNames),
      "The traffic of a test process on each node in the CPG group `cmapsim`: `none` (the default "
      "with `cib`), `little` (3 messages every two seconds, and at changes) or `much` (20 a second).")
OWN(keys, GIVEN(ReadKeys), KeysText(plan), R"({"type": "array", "items": {"$ref": "#/definitions/key"}})",
    "Initial keys of each node that starts immediately: `{key: app.size, value: \"uint32:7\"}`.")
OWN(files, GIVEN(ReadCommonFiles), FilesText(plan), R"({"$ref": "#/definitions/files"})",
    "A map from paths to the nodes' initial files.")
PLAIN(shared, Texts("a directory", &CheckPath), "Directories that the nodes share.")
PLAIN(programs, Texts("a command"),
      "Commands that start on each node whenever its corosync has started; "
      "one that still runs then starts again when it ends, unless corosync is stopping.")
OWN(oracles, GIVEN(ReadOracles), OraclesText(plan),
    R"({"anyOf": [{"$ref": "#/definitions/oracle"},
                  {"type": "array", "items": {"$ref": "#/definitions/oracle"}}]})",
    "Your invariants: commands that run beside each corosync when the cluster has recovered, and must "
    "exit with 0. `{name: NAME, run: COMMAND}` gives one a name.")
PLAIN(tools, Truth(),
      "With `true`, `corosync-cfgtool -s` and `corosync-quorumtool -s` run on one node when the "
      "cluster has recovered, and what they show is judged. Generated clusters have it.")
PLAIN(once, Texts("a path", &CheckOwnPath), "Files below `/run` that must never exist on two nodes.")
PLAIN(needs, Releases(),
      "The first release that has the plan's settings, as in `corosync 3.1.7`. With an earlier one, "
      "`check --cluster` skips the plan, and other commands refuse it.")
PLAIN(allow, Globs(),
      "Globs of ids that are remarks instead of findings, and of rows of the table of failures, such "
      "as `alpha dies`, that may be `down`, `degraded` or `unstable`.")
PLAIN(generated, Truth(),
      "`true` in the plans that a search saves. Such a plan does not change your files, and its steps "
      "need not all have an effect.")
OWN(steps, GIVEN(ReadSteps), StepsText(plan),
    R"({"type": ["array", "null"], "items": {"$ref": "#/definitions/step"}})", "The list of steps.")
OWN(until, GIVEN(ReadUntil), UntilText(plan), Instant().schema, "The minimum duration of the run.")

#undef PLAIN
#undef OWN
