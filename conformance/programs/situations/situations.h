// The trials of this directory, and their judges. Each trial brings a program into a difficult
// situation, such as a burst of changes. A sweep and a fuzzing run them in addition to single
// faults.
#pragma once

#include <string>
#include <vector>

#include "conformance/programs/judges/judge_program.h"
#include "conformance/programs/runs/baseline.h"

namespace cmapsim {
inline namespace programs {

// Returns all such trials for this program. Do not mutate them: the judges know each by its form.
[[nodiscard]] std::vector<Trial> TrialsOfSituations(const Baseline& baseline);

// What the program does wrong without any disturbance.
[[nodiscard]] std::vector<ProgramFinding> FindingsOfBaseline(const Baseline& baseline);

// Finds a request through a closed handle, or a call with a handle that the process never got.
[[nodiscard]] MaybeFinding JudgeHandlesWithoutFault(const ProgramOutcome& run);

// --- bursts.cc
// Finds programs that lose a wake-up: a change comes while they still work on the one before, and
// they do not see it until something else wakes them.

// Adds trials in which a key changes twice within a short time, after the last change of the plan.
void AddBursts(const Baseline& baseline, std::vector<Trial>& trials);

// Finds a program that misses the second change of a trial of AddBursts; it may skip the first. The
// runs that show this are cut off before the program is told to end, because that wakes it, too.
[[nodiscard]] MaybeFinding JudgeBurst(const Baseline& baseline, const Trial& trial,
                                      const ControlRunner& control_runs);

// --- degraded_clusters.cc
// Starts a program in the states of a real cluster in which corosync's tools print other lines, and
// its map has other keys. Steps of the plan make each state before the program starts, so a
// finding needs no other configuration. JudgeOtherStart judges these trials.

// Beside the real corosync, adds four trials: without quorum, with a dead link, with a quorum
// device, and without node names. DegradationOf (trials.h) knows each by its first key.
void AddDegradedClusters(const Baseline& baseline, std::vector<Trial>& trials);
// Adds a trial with kLargeNodelist nodes, of which the program's own is the last. With the
// simulated service, it does so only for a program that reads keys of nodes.
void AddLargeNodelist(const Baseline& baseline, std::vector<Trial>& trials);

// --- early_service.cc
// Two faults at the beginning of a client's work, which also hit clients of CPG and quorum: the
// service is not ready for a long time, or it dies just when it has answered.

// Adds a trial in which the service refuses connections with CS_ERR_TRY_AGAIN for 30 s, as corosync
// does until its first synchronisation.
void AddLongRefusal(std::vector<Trial>& trials);
// Finds a program that retries without a pause in the trial of AddLongRefusal. It may give up.
[[nodiscard]] MaybeFinding JudgeLongRefusal(const Trial& trial, const ProgramOutcome& run);
// Finds a program that gives up in that trial, after ten or more attempts without a pause.
[[nodiscard]] MaybeFinding JudgeHastyRetries(const Trial& trial, const ProgramOutcome& run);

// Adds trials in which the service dies after a reply, before the program takes a pending event.
void AddDeathsAfterReplies(const Baseline& baseline, std::vector<Trial>& trials);

// --- final_state.cc
// Finds programs that show a state which is not the map's: they read it rightly when they start,
// and wrongly when it changes.

// Adds trials with unusual changes after the plan's last one: a text gets longer than its buffer,
// or is no number; a key is deleted and made again; all keys change at once.
void AddChanges(const Baseline& baseline, std::vector<Trial>& trials);

// Finds a program that shows another state after changes by others than if it starts after them.
[[nodiscard]] MaybeFinding JudgeFinalState(const Baseline& baseline, const Trial& trial,
                                           const ProgramOutcome& run,
                                           const ControlRunner& control_runs);

// --- new_keys.cc
// Finds a program that shows and follows the keys below a prefix, but misses a new one.

// Adds a trial for each prefix that it lists or tracks, in which a key like its siblings appears.
void AddNewKeys(const Baseline& baseline, std::vector<Trial>& trials);

// Finds a program that ignores a key of AddNewKeys, but shows it if the key exists from the start.
[[nodiscard]] MaybeFinding JudgeNewKeys(const Baseline& baseline, const Trial& trial,
                                        const ProgramOutcome& run,
                                        const ControlRunner& control_runs);

// --- other_keys.cc
// Finds programs that take the keys of the baseline run for granted. The trials leave alone what
// is the same in every real corosync, such as the keys below runtime.config.

// Adds trials in which a key is deleted, or gets another type, just before a callback reads it.
void AddSlowCallbacks(const Baseline& baseline, std::vector<Trial>& trials);
// Judges a trial of AddSlowCallbacks. The program may skip the key, or end with an error.
[[nodiscard]] MaybeFinding JudgeSlowCallback(const Baseline& baseline, const Trial& trial,
                                             const ProgramOutcome& run);

// Adds at most 30 trials. For each prefix that the program lists, it starts with a key of the
// longest name, and without one key of each kind, such as the nodeid of a node.
void AddOtherStarts(const Baseline& baseline, std::vector<Trial>& trials);
// Adds at most 26 trials. In each, one key is present that the program reads in vain otherwise.
void AddOptionalKeys(const Baseline& baseline, std::vector<Trial>& trials);
// Finds a crash or a traceback in a trial for which IsOtherStart holds. Nobody knows the right
// answer there.
[[nodiscard]] MaybeFinding JudgeOtherStart(const Baseline& baseline, const Trial& trial,
                                           const ProgramOutcome& run);

// --- piles.cc
// Finds programs whose iterators or trackers pile up in corosync. It frees them with their
// connection, so those that a program leaves only once do no harm.

// Adds trials that delete and set a tracked key again and again, and then change it as often.
// AddRepetitions misses daemons, and what a program leaves only when a key comes or goes.
void AddRemakes(const Baseline& baseline, std::vector<Trial>& trials);

// Finds a program that keeps making iterators or trackers for the same keys on one connection, and
// never ends them.
[[nodiscard]] MaybeFinding JudgePiledUpHandles(const ProgramOutcome& run);

// --- service_gone.cc
// Finds programs that go on as if corosync were there when it has gone for ever.
//
// A *leader* is a program that sets a key only if nobody else has set it, and does something only
// while it has the key. Without corosync it cannot know whether it still has it.

// Adds a trial in which the service dies early in the program's life, and does not come back.
void AddServiceGone(const Baseline& baseline, std::vector<Trial>& trials);

// Judges the trial of AddServiceGone. Finds a program that keeps showing values without a word
// about the loss, and a leader that keeps acting as one, whatever it says.
[[nodiscard]] MaybeFinding JudgeServiceGone(const Baseline& baseline, const Trial& trial,
                                            const ProgramOutcome& run,
                                            const ControlRunner& control_runs);

// --- signals.cc
// Finds programs that do not expect a signal when it comes.
//
// A program may look at the flag of its handler, and then wait until something else happens: a
// signal between the two is lost. Or it takes a wait that a signal has ended for the whole time.
// Both do one thing if the signal comes during the wait, and another if it comes just before.

// Adds trials in which a signal comes just before the program's last wait.
void AddLostSignals(const Baseline& baseline, std::vector<Trial>& trials);

// Finds a program that misses the signal of a trial of AddLostSignals. `runner` runs it with the
// same signal during the wait, for comparison.
[[nodiscard]] MaybeFinding JudgeLostSignal(const Baseline& baseline, const Trial& trial,
                                           const ProgramOutcome& run, ProgramRunner& runner);
// Finds a program that acts as if a whole timeout had passed when a signal interrupts its wait.
[[nodiscard]] MaybeFinding JudgeCutWait(const Baseline& baseline, const Trial& trial,
                                        const ProgramOutcome& run, ProgramRunner& runner);

// --- silence.cc
// Finds programs that take silence for an answer: they wait for another client to change a key,
// give up after a while, and go on as if it had done so.

// Adds a trial in which others undo each change at once, and one in which the service answers a day
// later. A correct program may keep waiting, or give up.
void AddSilence(const Baseline& baseline, std::vector<Trial>& trials);

// Tells whether the trial is one of the two that AddSilence adds.
[[nodiscard]] bool IsSilence(const Baseline& baseline, const Trial& trial);

// Finds a program that stops waiting in a trial of AddSilence, and goes on as if it had an answer.
[[nodiscard]] MaybeFinding JudgeSilence(const Baseline& baseline, const Trial& trial,
                                        const ProgramOutcome& run);

// --- stream.cc
// Finds a program that does not see the signal that ends it while changes keep coming.
//
// CS_DISPATCH_ALL returns only when no event is pending. If changes come faster than the callback
// handles them, that is never.

// Adds a trial in which a tracked key changes steadily, from just before the plan's last signal.
void AddStream(const Baseline& baseline, std::vector<Trial>& trials);

// Tells whether the trial is the one that AddStream adds.
[[nodiscard]] bool IsStream(const Baseline& baseline, const Trial& trial);

// Finds a program that does not end during the changes of AddStream, but ends soon without them.
[[nodiscard]] MaybeFinding JudgeStream(const Baseline& baseline, const Trial& trial,
                                       const ProgramOutcome& run,
                                       const ControlRunner& control_runs);

}  // namespace programs
}  // namespace cmapsim
