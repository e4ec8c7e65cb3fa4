#include "tools/commands/cluster/plan_file.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <map>
#include <string_view>
#include <vector>

#include "conformance/cluster/judge/spec/clauses.h"
#include "conformance/cluster/judge/spec/finding_ids.h"
#include "conformance/cluster/pacemaker/stand_ins.h"
#include "conformance/cluster/plan/cluster_files.h"
#include "conformance/cluster/plan/corosync_2.h"
#include "conformance/cluster/plan/notes.h"
#include "conformance/cluster/plan/plan_text.h"
#include "conformance/cluster/run/node_configuration.h"
#include "conformance/cluster/run/pacemaker_setup.h"
#include "conformance/cluster/table/user_files.h"
#include "conformance/report/terminal/wrap.h"
#include "conformance/search/findings/finding.h"
#include "sim/cluster/plan/services.h"
#include "sim/core/files/read_file.h"
#include "sim/core/lists.h"
#include "sim/core/machine/runfiles.h"
#include "sim/core/sha256.h"
#include "sim/world/corosync/build_environment.h"
#include "sim/world/corosync/nodelist.h"
#include "tools/commands/core/target/library.h"

namespace cmapsim {
inline namespace tools {
namespace {

constexpr char kExpectedFiles[] =
    "; expected either a single plan, or your cluster's files (separately or in an archive): "
    "corosync.conf, and optionally a CIB (from `cibadmin -Q`), sbd's settings and the output of "
    "`sbd dump`";

ErrorOr<ClusterFiles> ClusterFilesAt(const std::string& path) {
  if (IsPacked(path)) {
    auto files = ReadPacked(path);
    // Do not list an archive with several files as sbd's dump, because the plan's parser searches
    // each archive for a dump anyway.
    if (files && files->size() > 1) files->erase(ClusterFileKind::kSbdDump);
    if (files && files->empty())
      return Error(path + ": contains neither a corosync.conf nor a CIB");
    // Do not list the archive as sbd's settings either, because any machine with sbd has that file.
    // The plan's parser reads the settings from the archive if the CIB needs sbd.
    if (files && files->size() > 1) files->erase(ClusterFileKind::kSbd);
    return files;
  }
  const auto text = ReadSettingsFile(path);
  if (!text) return Error(text.error());
  if (const auto kind = KindOfText(*text)) return ClusterFiles{{*kind, {}}};
  const std::string advice = AdviceOnShownCib(*text);
  return Error(path + ": " +
               (advice.empty() ? "unrecognised file type" + std::string(kExpectedFiles) : advice));
}

// Returns a plan for the files of a real cluster. The content of each file tells its kind. A plan
// has no field for the output of `sbd dump`, so its path goes into `source`.
ErrorOr<std::string> PlanForFiles(const std::vector<std::string>& paths, PlanSource& source) {
  std::map<ClusterFileKind, std::string> given;
  std::map<ClusterFileKind, std::string> members;  // in archives; `given` overrides them
  for (const std::string& path : paths) {
    const auto files = ClusterFilesAt(path);
    if (!files) return Error(files.error());
    for (const auto& [kind, file] : *files) {
      if (!(file.member.empty() ? given : members).emplace(kind, path).second)
        return Error(path + ": a file of this kind was already given" + kExpectedFiles);
    }
  }
  given.merge(members);
  if (!given.contains(ClusterFileKind::kConfiguration))
    return Error("the cluster's corosync.conf is missing; pass it together with " + paths[0]);
  if (const auto dump = given.extract(ClusterFileKind::kSbdDump)) source.sbd_dump = dump.mapped();
  constexpr std::array kFields = {"configuration", "cib", "sbd"};
  std::string plan = "cmapsim: 1\ntalk: none\n";
  for (const auto& [kind, path] : given) {
    plan += fmt::format("{}: {}\n", kFields.at(static_cast<size_t>(kind)),
                        FormatScalar(std::filesystem::absolute(path).native()));
  }
  return plan;
}

// Which members of archives and directories are taken.
std::vector<std::string> NotesOnMembers(const ClusterPlan& plan, const PlanSource& source) {
  using enum ClusterFileKind;
  InOrder<std::string, std::string> taken;
  for (const auto& [kind, path] : {std::pair(kConfiguration, plan.configuration),
                                   {kCib, plan.cib},
                                   {kSbd, source.sbd_file},
                                   {kSbdDump, source.sbd_dump}}) {
    if (!IsPacked(path)) continue;
    const std::string member = ReadPacked(path).value_or(ClusterFiles())[kind].member;
    if (!member.empty()) AddListed(taken[path], QuotedMember(member));
  }
  std::vector<std::string> notes;
  for (const auto& [path, members] : taken)
    notes.push_back(fmt::format("{}: using {}", path, members));
  return notes;
}

std::string NoteOnMsgwait(const ClusterPlan& plan, bool lacks_plan) {
  const std::string dump = fmt::format("`sbd{} dump`", OptionsForSbdDisks(plan));
  return fmt::format(
      "sbd's msgwait is assumed to be {} s; to use your own value, {}", plan.OfSbd(kSbdMsgwait),
      lacks_plan ? "also pass a file with the output of " + dump
                 : "copy `msgwait` from the output of " + dump + " into the plan's `sbd` field");
}

// Tells whether a command of the plan may register a quorum device. It is false only if a whole run
// shows that none does.
bool MayRegisterDevice(const ClusterPlan& plan, Builds builds) {
  builds.real_time = false;  // only the simulator records the effects of commands
  const auto run = RunCluster(plan, builds);
  return !run || run->problem ||
         std::ranges::any_of(run->trace.All<ev::Effect>(), [](const ev::Effect& done) {
           return done.effect == CommandEffect::kRegistersDevice ||
                  done.effect == CommandEffect::kUsesSockets;
         });
}

// Returns why no run of the plan can judge this id. Empty: a run can. `allow` may name such an id,
// but a report must not say that it holds.
std::string_view WhyNeverJudged(const std::string& id, const ClusterPlan& plan) {
  if (!plan.tools && (id == "links.status/cfgtool" || id == "members.answers/quorumtool"))
    return "does not set `tools: true`";
  for (const PlannedResource& resource : plan.resources) {
    const std::string name = WordForId(resource.id);
    if (id == "resource.outage/" + name && !resource.longest_outage)
      return "does not set `longest_outage` for that resource";
    if (id == "resource.place/" + name && !resource.runs_on && !resource.promoted_on)
      return "sets neither `runs_on` nor `promoted_on` for that resource";
  }
  for (const Service service :
       {Service::kQnetd, Service::kQdevice, Service::kSbd, Service::kPacemaker}) {
    const std::string name(CommandOf(service).program);
    if (id != "program.exit/" + name) continue;
    for (int node = 0; node < plan.size(); ++node) {
      const auto is_it = [&name](const std::string& command) { return ProgramIn(command) == name; };
      if (HasService(plan, node, service) || std::ranges::any_of(plan.ProgramsOf(node), is_it))
        return {};
    }
    return "does not start that program";
  }
  return {};
}

}  // namespace

ErrorOr<ClusterPlanFile> ReadClusterPlan(std::vector<std::string> paths,
                                         const ErrorOr<Builds>& builds) {
  // A shipped example is read by its full path, because the files that it names are next to it.
  for (std::string& path : paths) {
    if (std::error_code error; !std::filesystem::exists(path, error))
      path = FindShippedFile(path).value_or(path);
  }
  const std::string& path = paths.front();
  auto text = paths.size() == 1 && !IsPacked(path) ? ReadTextFile(path) : std::string();
  if (!text) return Error("plan " + path + ": " + text.error());
  const bool lacks_plan =
      paths.size() > 1 || IsPacked(path) ||
      (!IsClusterPlan(*text) && (KindOfText(*text) || !AdviceOnShownCib(*text).empty()));
  PlanSource source;
  if (lacks_plan) text = PlanForFiles(paths, source);
  if (!text) return Error(text.error());
  std::vector<std::string> notes_on_file;
  const auto names_in = [&notes_on_file](const std::string& configuration) {
    return ReadConfigurationWithNotes(configuration, notes_on_file)
        .and_then([&](const std::string& all) {
          return ConfigurationFile::Check(all)
              .map([&] { return NamesInNodelist(AsCorosync3(all).value_or(all)); })
              .map_error([&](const std::string& why) {
                return NameOfClusterFile(configuration, ClusterFileKind::kConfiguration) + ": " +
                       why;
              });
        });
  };
  auto plan = ParseClusterPlan(*text, lacks_plan ? "" : path, names_in, &source);
  // A command may name the quorum device's daemons without starting them, as `grep` does. If the
  // plan is invalid or registers no device, parse it again with cmapsim starting the daemons.
  if (source.device_starter == PlanSource::kCommands &&
      (!plan || (builds && !MayRegisterDevice(*plan, *builds)))) {
    source = {.device_starter = PlanSource::kCmapsim};
    plan = ParseClusterPlan(*text, path, names_in, &source);
  }
  if (!plan) return Error(plan.error());
  auto notes = CheckPacemaker(*plan);
  if (!notes) return Error(notes.error());
  for (const auto& more : {source.notes, notes_on_file, NotesOnMembers(*plan, source)})
    notes->insert(notes->begin(), more.begin(), more.end());
  if (source.assumes_msgwait) notes->push_back(NoteOnMsgwait(*plan, lacks_plan));
  return ClusterPlanFile{*plan, source, lacks_plan, std::move(*notes)};
}

ErrorOr<void> SavePlanIfReadFromStream(const ClusterPlan& plan, const std::string& directory,
                                       std::vector<std::string>& paths) {
  const std::string& first = paths.front();
  std::error_code error;
  if (first != "-" && !first.starts_with("/dev/fd/") && first != "/dev/stdin" &&
      !std::filesystem::is_other(first, error)) {
    return {};
  }
  const std::string text = FormatClusterPlan(plan);
  paths = {directory + "/plan-" + Sha256Hex(text).substr(0, 8) + ".yaml"};
  return WriteFindingFile(paths.front(), text);
}

bool NeedsOtherBuild(const ClusterPlan& plan) {
  return std::ranges::count(plan.nodes, 1, &PlannedNode::build) > 0 ||
         std::ranges::count(plan.steps, 1, &ClusterStep::build) > 0;
}

ErrorOr<void> CheckSelectedIds(const std::string& glob, const ClusterPlan& plan) {
  if (const auto known = CheckIdGlob(glob, &plan); !known)
    return Error("--clause: " + known.error());
  const std::string_view why = WhyNeverJudged(glob, plan);
  if (why.empty()) return {};
  return Error("--clause: " + glob + " cannot be judged: the plan " + std::string(why));
}

void PrintNotesOnBuilds(const Builds& builds) {
  WarnIfLibraryPathIsIgnored("the daemon", builds.first.libraries);
  if (builds.is_sanitized) Inform(kNoteOnSanitizers);
}

bool PrintNotes(const std::vector<std::string>& notes) {
  for (const std::string& note : notes) Inform("cmapsim: note: " + note);
  return !notes.empty();
}

bool PrintNotes(const ClusterPlanFile& file, const Builds& builds, ClusterPlanUse use) {
  const ClusterPlan& plan = file.plan;
  // Search the daemon's binary, which contains the name of each key that it reads as a string.
  const auto build_knows = [&](const std::string& key) {
    return std::ranges::any_of(std::array{&builds.first, &builds.other}, [&](const auto* build) {
      return ReadFile(build->daemon).value_or("").find('\0' + key + '\0') != std::string::npos;
    });
  };
  PlanSource own = {.file = NameOfClusterFile(plan.configuration, ClusterFileKind::kConfiguration)};
  if (!own.file.empty()) {
    const auto text = ReadClusterFile(plan.configuration, ClusterFileKind::kConfiguration);
    own.settings = ConfigurationFile(text.value_or("")).settings();
  }
  bool has_unused = PrintNotes(NotesOnSettings(own, build_knows));
  has_unused |= PrintNotes(NotesOnSettings(file.source, build_knows));
  const std::string configuration = ConfigurationFor(plan, builds).value_or("");
  if (const auto setup = SetupFor(plan, builds, configuration))
    PrintNotes(NotesOnOverridden(configuration, setup->configuration));
  if (use != ClusterPlanUse::kBriefTable) PrintNotes(NotesOnReplacing(plan));
  PrintNotes(file.notes);
  has_unused |= PrintNotes(NotesOnFields(plan, file.source, use != ClusterPlanUse::kAsWritten));
  if (use == ClusterPlanUse::kAsWritten || use == ClusterPlanUse::kExtended) {
    has_unused |= PrintNotes(NotesOnCuts(plan, file.source));
    has_unused |= PrintNotes(NotesOnNodelist(plan, file.source, configuration));
  }
  if (NeedsOtherBuild(plan) && !builds.has_other)
    has_unused |= PrintNotes(
        {"`build: other` has no effect without --other=BUILD, so all nodes run the same build"});
  if (builds.real_time && plan.clock_offset != 0)
    has_unused |=
        PrintNotes({"`clock_offset` has no effect: in real time, nodes use this machine's clock"});
  return has_unused;
}

}  // namespace tools
}  // namespace cmapsim
