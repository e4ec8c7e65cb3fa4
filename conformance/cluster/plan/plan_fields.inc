// The fields of a cluster's plan, in the order in which they are read and written. The schema and
// docs/clusters/reference/cluster-plans.md come from these rows: `bazel run //docs:write_schemas`.
//
//   PLAIN(member of ClusterPlan, unit of units.h, help)
//   OWN(name, statement of plan_parse.cc that reads it, expression of plan_format.cc that gives its
//       text or none, JSON Schema, help)

OWN(nodes, GIVEN(ReadNodes), plan.configuration.empty() ? NodesText(plan, true) : "",
    R"({"type": ["integer", "array"], "minimum": 1, "maximum": 64, "minItems": 1, "maxItems": 64,
        "items": {"$ref": "#/definitions/node"}})",
    "A list of node names, or the number of nodes.")
OWN(configuration, GIVEN(ReadConfiguration), PathText(plan.configuration), R"({"type": "string"})",
    "The path of a `corosync.conf`, relative to the plan. Use it instead of `nodes`.")
OWN(hosts, GIVEN(ReadHosts), NodesText(plan, false),
    R"({"type": "array", "items": {"$ref": "#/definitions/node"}})",
    "Additional machines without corosync.")
OWN(corosync, GIVEN(ReadCorosync), SectionsText(plan.corosync), Sections().schema,
    "Sections that are appended to `corosync.conf` and override its settings.")
// ReadPacemaker reads these seven together, because they depend on each other.
OWN(cib, ReadPacemaker(map, source_, plan_), PathText(plan.cib), R"({"type": "string"})",
    "The path of a CIB. pacemaker starts on each node after corosync.")
OWN(resources, , ResourcesText(plan),
    R"({"type": "object", "additionalProperties": {"$ref": "#/definitions/resource"}})",
    "A map from CIB resource ids to their expected behaviour. An entry for a group or clone "
    "applies to all its primitives.")
OWN(attributes, , AttributesText(plan),
    R"({"type": "object", "additionalProperties": {"type": "object"}})",
    "Node attributes for the CIB's rules, such as `{alpha: {site: east}}`.")
OWN(sbd, , SbdText(plan),
    R"js({"type": ["string", "object", "boolean"],
          "propertyNames": {"pattern": "^(file|msgwait|watchdog|TimeoutStartSec|SBD_.*)$"}})js",
    "The path of sbd's configuration file, a map of its settings, `true` for Debian's defaults, "
    "or `false`.")
OWN(disks, , plan.disks.empty() ? "" : FormatScalars(plan.disks), Texts("").schema,
    "The paths (under `/dev`) of up to eight disks of 64 MiB each, shared by all nodes.")
OWN(boot, , BootText(plan.boot), R"({"anyOf": [{"const": "never"}, )" + Duration().schema + "]}",
    "The time from a node's reset until it starts corosync. The default is 60s. With `never`, the "
    "node stays off.")
OWN(watchdog, , plan.watchdog == 0 ? "" : FormatDuration(plan.watchdog), Duration().schema,
    "The timeout of a Proxmox-style watchdog, which works without sbd. It must be a whole number "
    "of seconds, up to 1h.")
PLAIN(rings, Number("N", 1, kMostPlannedRings),
      "The number of knet links per node, from 1 (the default) to 8. This field requires `nodes`.")
PLAIN(latency, Duration(), "The network delay of each datagram. The default is 200us.")
PLAIN(jitter, Duration(), "The maximum random delay that is added to `latency`.")
PLAIN(ordered, Truth(),
      "If `true`, links deliver datagrams in order, as most real links do. Otherwise `jitter` can "
      "reorder them.")
PLAIN(loss, Share(), "The packet loss rate, such as `0.5%`.")
PLAIN(turns, Share(),
      "The probability of a thread switch after each system call, once the cluster has formed.")
PLAIN(seed, Seed(),
      "The random seed, which `--seed` overrides. The initial formation of the cluster depends "
      "only on the seed's last nine digits.")
PLAIN(first, Nodes(Among::kMembers),
      "Nodes that start 100ms before the others. One of them becomes pacemaker's DC.")
PLAIN(clock_offset, Duration(), "An offset that is added to the wall clock of all nodes.")
PLAIN(talk, Choice("amount", kTalkNames),
      "How much traffic each node's test process sends to the CPG group `cmapsim`. The default is "
      "`little`: 3 messages every two seconds, and more at membership changes. `much` is 20 "
      "messages per second. `none` turns the traffic off and is the default with `cib`.")
OWN(keys, GIVEN(ReadKeys), KeysText(plan),
    R"({"type": "array", "items": {"$ref": "#/definitions/key"}})",
    "CMAP keys to set on each node that starts with the cluster. An example is `{key: app.size, "
    "value: \"uint32:7\"}`.")
OWN(files, GIVEN(ReadCommonFiles), FilesText(plan), R"({"$ref": "#/definitions/files"})",
    "The nodes' initial files, as a map from path to contents.")
PLAIN(shared, Texts("a directory", &CheckPath), "Directories that the nodes share.")
PLAIN(programs, Texts("a command"),
      "Commands to run on each node whenever corosync starts there. If a command is still running "
      "from an earlier start, it is run again as soon as it exits, unless corosync is stopping.")
OWN(oracles, GIVEN(ReadOracles), OraclesText(plan),
    R"({"anyOf": [{"$ref": "#/definitions/oracle"},
                  {"type": "array", "items": {"$ref": "#/definitions/oracle"}}]})",
    "Commands that check your invariants. After the cluster has recovered, they must exit with "
    "status 0 on each node that runs corosync. To name an oracle, write `{name: NAME, run: "
    "COMMAND}`.")
PLAIN(tools, Truth(),
      "If `true`, cmapsim runs `corosync-cfgtool -s` and `corosync-quorumtool -s` on one node "
      "after the cluster has recovered, and checks their output. Generated plans set this field.")
PLAIN(once, Texts("a path", &CheckOwnPath),
      "Files below `/run` that must never exist on two nodes at the same time.")
PLAIN(needs, Releases(),
      "The oldest release that supports the plan's settings, such as `corosync 3.1.7`. With an "
      "older release, `check --cluster` skips the plan, and other commands reject it.")
PLAIN(allow, Globs(),
      "Glob patterns for the ids of findings to allow. These findings are printed as remarks and "
      "do not fail the run. A pattern can also match rows of the failure table, such as `alpha "
      "dies`. Those rows are then allowed to be `down`, `degraded` or `unstable`.")
PLAIN(generated, Truth(),
      "Set to `true` in the plans that a search saves. Such a plan never modifies your files, and "
      "is allowed to contain steps that have no effect.")
OWN(steps, GIVEN(ReadSteps), StepsText(plan),
    R"({"type": ["array", "null"], "items": {"$ref": "#/definitions/step"}})", "The list of steps.")
OWN(until, GIVEN(ReadUntil), UntilText(plan), Instant().schema, "The minimum duration of the run.")

#undef PLAIN
#undef OWN
