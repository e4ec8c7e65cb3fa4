"""Runs cmapsim on a genuine and a corrected build, and judges what it reports.

    verdict = Prover(cmapsim, genuine, corrected).prove(proof)

The output, the results and the findings of each command stay in the corrected build's `runs`.
"""

import dataclasses
import enum
import json
import math
import pathlib
import subprocess

import yaml
from corrections import ROOT, ClusterProof, CommandProof, Correction, ids_of
from table import Problem

# As for `cmapsim cluster --reference`, whose results have the counts but not the test.
SIGNIFICANCE = 0.001


class Mark(enum.Enum):
    PASSED = 'passed:'
    FAILED = 'FAILED:'
    NOT_JUDGED = 'SKIPPED'


@dataclasses.dataclass(frozen=True)
class Verdict:
    mark: Mark
    words: str


def exceeds(more: int, fewer: int, runs: int) -> bool:
    """Fisher's one-sided test of two counts, each in so many runs."""
    both = more + fewer
    ways = sum(math.comb(runs, k) * math.comb(runs, both - k) for k in range(more, both + 1))
    return ways / math.comb(2 * runs, both) < SIGNIFICANCE


def words_of(defect: str, before: int, after: int, runs: int) -> str:
    return f'{defect} shows in {before:d} of {runs} genuine and {after:d} of {runs} corrected runs'


def judge_cluster(proof: ClusterProof, results: dict) -> Verdict:
    """Takes the results of `cmapsim cluster` for the corrected build, with the genuine reference."""
    counts = {one['id']: (one['on_baseline']['showing'], one['repeats']['showing'])
              for one in results['ids']}
    before, after = counts.get(proof.id, (0, 0))
    words = words_of(proof.id, before, after, results['cases']) + ''.join(
        f'; {other} in {old} and {new}' for other, (old, new) in counts.items() if other != proof.id)
    # The plan may meet other known defects, but the correction must not turn its own into one.
    allowed = {one['id'] for one in results['ids'] if one['known']} - ids_of(proof)
    if any(new and (one not in allowed or exceeds(new, old, proof.runs))
           for one, (old, new) in counts.items()):
        return Verdict(Mark.FAILED, words)
    judged = sum(one['cases'] for one in results['situations']
                 if one['clause'] == proof.id.partition('/')[0])
    if judged < proof.runs or any(map(results.get, ['trouble', 'cases_skipped', 'cases_partial'])):
        return Verdict(Mark.NOT_JUDGED, f'{words}; {results["trouble"] or "a run was not judged"}')
    if not exceeds(before, 0, proof.runs):
        return Verdict(Mark.NOT_JUDGED, f'{words}; chance may explain that')
    return Verdict(Mark.PASSED, words)


def judge_command(proof: CommandProof, genuine: tuple[int, str],
                  corrected: tuple[int, str]) -> Verdict:
    """Takes the status and the output for each build."""
    before, after = proof.genuine.fits(*genuine), proof.genuine.fits(*corrected)
    words = words_of(pathlib.Path(proof.plan).stem, before, after, 1)
    if not before:
        return Verdict(Mark.NOT_JUDGED, f'{words}; expected {proof.genuine} of the genuine build')
    if after or not proof.corrected.fits(*corrected):
        return Verdict(Mark.FAILED, f'{words}; expected {proof.corrected} of the corrected build')
    return Verdict(Mark.PASSED, words)


def judge_search(status: int, results: dict, left: list[str]) -> Verdict:
    """`left` is what shows in spite of its correction."""
    words = results['summary']['outcome'] + ''.join(f'; {one} is not gone' for one in left)
    mark = Mark.FAILED if status == 1 or left else Mark.NOT_JUDGED if status else Mark.PASSED
    return Verdict(mark, words)


def departures_in(targets: list[dict]) -> list[list[str]]:
    return [[one['clause'], one['situation']] for results in targets
            for one in results['situations'] if one['verdict'] == 'expected fail']


def judge_check(corrections: list[Correction], status: int, genuine: list[dict],
                corrected: list[dict]) -> Verdict:
    """Takes the status of `cmapsim check --baseline`, and the results of each build."""
    named = [departure for row in corrections for departure in row.departures]
    # With --baseline, the status leaves out what both builds fail.
    worst = max(corrected, key=lambda results: results['summary']['status'])
    verdict = judge_search(status or worst['summary']['status'], worst,
                           [' in '.join(one) for one in named if one in departures_in(corrected)])
    unmet = [' in '.join(one) for one in named if one not in departures_in(genuine)]
    if not any(results['target']['service'] == 'corosync' for results in corrected):
        unmet.append('the real daemon')
    if verdict.mark == Mark.PASSED and unmet:
        return Verdict(Mark.NOT_JUDGED, f'it has not reached {", ".join(unmet)}')
    return verdict


def ids_left(corrections: list[Correction], results: dict) -> list[str]:
    corrected = {one for row in corrections for proof in row.proofs
                 if isinstance(proof, ClusterProof) for one in ids_of(proof) - set(row.remains)}
    return [one['id'] for one in results['ids'] if one['id'] in corrected]


class Prover:
    def __init__(self, cmapsim: pathlib.Path, genuine: pathlib.Path,
                 corrected: pathlib.Path) -> None:
        self.cmapsim, self.genuine, self.corrected = cmapsim.absolute(), genuine, corrected
        self.directory = corrected / 'runs'
        self.directory.mkdir(exist_ok=True)

    def prove(self, proof: ClusterProof | CommandProof) -> Verdict:
        plan = ROOT / proof.plan
        builds = [self.genuine, self.corrected]
        if isinstance(proof, ClusterProof):
            _, [results] = self._search(plan.stem, 'cluster', str(plan), f'--runs={proof.runs}',
                                        f'--corosync={self.corrected}', f'--reference={self.genuine}')
            return judge_cluster(proof, results)
        verdict = judge_command(proof, *(self._command(proof, plan, build) for build in builds))
        # A program that always gives up would pass, too.
        fields = yaml.load(plan.read_text(), yaml.BaseLoader)
        if verdict.mark == Mark.PASSED and fields.pop('faults', None):
            control = self.directory / f'{plan.stem}-without-faults.yaml'
            control.write_text(json.dumps(fields))
            before, after = (self._command(proof, control, build) for build in builds)
            if before != after or before[0] != 0:
                return Verdict(Mark.FAILED, f'{verdict.words}; without the fault, expected '
                                            'status 0 and the same output of both')
        return verdict

    def check(self, corrections: list[Correction]) -> Verdict:
        _, genuine = self._search('check-genuine', 'check', f'--corosync={self.genuine}')
        status, corrected = self._search('check', 'check', f'--corosync={self.corrected}',
                                         '--baseline=check-genuine.json')
        return judge_check(corrections, status, genuine, corrected)

    def check_cluster(self, corrections: list[Correction]) -> Verdict:
        status, [results] = self._search('check-cluster', 'check', '--cluster',
                                         '--shrink-runs=0',
                                         f'--corosync={self.corrected}',
                                         f'--reference={self.genuine}')
        return judge_search(status, results, ids_left(corrections, results))

    def _command(self, proof: CommandProof, plan: pathlib.Path,
                 build: pathlib.Path) -> tuple[int, str]:
        words = [word.format(plan=plan, build=build) for word in proof.command.split()]
        status, output = self._run(f'{plan.stem}-{build.name}', *words)
        return status, output.replace(str(plan), 'PLAN').replace(str(build), 'BUILD')

    def _search(self, name: str, *words: str) -> tuple[int, list[dict]]:
        path = self.directory / f'{name}.json'
        path.unlink(missing_ok=True)
        status, output = self._run(name, *words, f'--json={path}')
        if status not in (0, 1, 2) or not path.exists() or not path.stat().st_size:
            raise Problem(f'cmapsim has ended with {status}, without results:\n{output[-1000:]}')
        return status, json.loads(path.read_text())

    def _run(self, name: str, *words: str) -> tuple[int, str]:
        done = subprocess.run([self.cmapsim, *words], cwd=self.directory, check=False, text=True,
                              stdin=subprocess.DEVNULL, capture_output=True, errors='replace')
        (self.directory / f'{name}.txt').write_text(done.stdout + done.stderr)
        return done.returncode, done.stdout + done.stderr
