// The fields of a ClusterStep: FIELD(type, name, value if it is not given, unit).
// The units are those of conformance/cluster/plan/units.h.

FIELD(Nanos, after, 0, Instant())
FIELD(Phase, when, Phase::kNone, Choice("phase", kPhaseNames))
FIELD(NodeSet, at, 0, Nodes(Among::kMembers))  // whose phase; 0: anybody's
FIELD(int, nth, 1, Number("N", 1, INT32_MAX))
FIELD(bool, settled, false, Truth())
FIELD(Nanos, wait, 0, Duration())
FIELD(bool, optional, false, Truth())  // the run does not fail if the step never happens

FIELD(NodeSet, nodes, 0, Nodes(Among::kTargets))  // 0: all
FIELD(NodeSet, others, 0, Nodes(Among::kAll))     // at the other end of the links; 0: all others
FIELD(int, ring, -1, Ring())                      // -1: all
FIELD(Nanos, duration, 0, Duration())
FIELD(Nanos, jump, 0, Jump())
FIELD(int64_t, share_ppm, 0, Share())
FIELD(int64_t, mtu_bytes, 0, Number("BYTES", 68, 65535))
FIELD(int64_t, bits_per_second, 0, Rate())
FIELD(int64_t, messages, 0, Number("N", 1, 100'000))
FIELD(int64_t, message_bytes, 0, Number("BYTES", 12, 8 << 20))  // 0: many sizes
FIELD(int, build, -1, Choice("build", kBuilds))                 // -1: as before
FIELD(int, program, 0, Number("N", 1, INT32_MAX))               // from 1
FIELD(std::string, sections, , Sections())
FIELD(std::string, command, , Text("COMMAND", "a command"))
FIELD(std::string, calls, , Calls())
FIELD(std::string, prints, , Text("TEXT", "a string"))
FIELD(int, status, -1, Number("N", 0, 255))  // -1: any
FIELD(bool, loses_unsynced, false, Choice("word", kKeptOrLost))
FIELD(bool, by_cpg_leave, false, Choice("way", kWaysToLeave))
FIELD(std::string, group, , Group())
FIELD(int, process, 1, Number("N", 1, 8))
FIELD(bool, by_cpg_finalize, false, Choice("function", kCallsToLeave))
FIELD(int, rounds, 1, Number("N", 1, 1000))  // the parser writes them out, and leaves 1
FIELD(std::string, part, , Part())            // an id of the CIB, or the path of a disk
FIELD(std::string, operation, , Operation())  // of its agent

#undef FIELD
