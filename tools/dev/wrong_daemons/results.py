"""What the checks of the daemons have found: a line of JSON for each, and a part of a page."""

import dataclasses
import json
import pathlib
from collections.abc import Sequence

from samples import Mutant
from table import Daemon

MISSED, DETECTED, NOT_JUDGED = 0, 1, 125
# No status of a check: the daemon forms no cluster, so any test would detect it.
NO_CLUSTER = -1


@dataclasses.dataclass(frozen=True)
class Result:
    name: str
    change: str  # Daemon.change at the time of the check
    cases: int | None  # the option of the check
    status: int
    id: str | None  # of the first finding that counts
    run: int  # how many runs the check took; it stops at that finding
    plan: str | None  # the written plan that shows the finding
    problem: str | None  # why the check was not judged
    commit: str = 'unknown'  # of cmapsim's clone at the time of the check

    def is_right(self, daemon: Daemon | Mutant) -> bool:
        return self.status in ([MISSED] if daemon.harmless else [DETECTED, NO_CLUSTER])

    def words(self, daemon: Daemon | Mutant) -> str:
        if self.status == NO_CLUSTER:
            return 'forms no cluster'
        if self.status == NOT_JUDGED:
            return f'not judged: {self.problem}'
        if self.status == MISSED:
            runs = f'{self.run} {"run" if self.run == 1 else "runs"}'
            return f'{"passes" if daemon.harmless else "missed in"} {runs}'
        return (f'{"blamed" if daemon.harmless else "detected"} by `{self.id}` in run {self.run}'
                + (f', `{self.plan}`' if self.plan else ''))


def result_of(daemon: Daemon | Mutant, cases: int | None, status: int, target: dict) -> Result:
    """`target` is from the JSON of `cmapsim check --cluster`."""
    counting = [found for found in target['ids'] if not found['expected']]
    counting.sort(key=lambda found: found.get('by_chance', False))
    first = counting[0] if counting and status == DETECTED else {}
    return Result(name=daemon.name, change=daemon.change, cases=cases, status=status,
                  id=first.get('id'), run=target['cases'],
                  plan=next(iter(first.get('fixed_plans', [])), None), problem=target['trouble'])


def append(path: pathlib.Path, result: Result) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    with path.open('a') as file:
        file.write(json.dumps(dataclasses.asdict(result)) + '\n')


def latest(path: pathlib.Path, daemons: Sequence[Daemon | Mutant]) -> dict[str, Result]:
    """The latest result by name, of the daemons as the table has them now."""
    changes = {daemon.name: daemon.change for daemon in daemons}
    lines = path.read_text().splitlines() if path.exists() else []
    results = [Result(**json.loads(line)) for line in lines]
    return {result.name: result for result in results if changes.get(result.name) == result.change}


def section(daemons: list[Daemon], results: dict[str, Result]) -> list[str]:
    """The lines for docs/development/matrix.md. A daemon that was not run or not judged is not detected."""
    def right(some: list[Daemon]) -> int:
        return sum(one.name in results and results[one.name].is_right(one) for one in some)

    wrong = [daemon for daemon in daemons if not daemon.harmless]
    real = [daemon for daemon in wrong if daemon.commit]
    harmless = [daemon for daemon in daemons if daemon.harmless]
    return ['## Faulty daemons', '',
            f'`cmapsim check --cluster` detects {right(wrong)} of {len(wrong)} daemons with one '
            f'defect each ({100 * right(wrong) / len(wrong):.1f} %).',
            f'Of the {len(real)} that revert a fix of corosync, it detects '
            f'{right(real)}.',
            f'{right(harmless)} of {len(harmless)} harmless builds pass.']


def sample_line(mutants: list[Mutant], results: dict[str, Result]) -> str:
    """The figure of a sample."""
    checked = [one for one in mutants if one.name in results]
    forming = [one for one in checked if results[one.name].status != NO_CLUSTER]
    wrong = [one for one in forming if not one.harmless]
    detected = sum(results[one.name].status == DETECTED for one in wrong)
    unjudged = sum(results[one.name].status == NOT_JUDGED for one in wrong)
    harmless = len(forming) - len(wrong) + sum(one.harmless and one.name not in results
                                               for one in mutants)
    return (f'Of {len(mutants)} mutants, {harmless} are model-labelled as harmless, and '
            f'{len(checked) - len(forming)} cannot form a cluster. `cmapsim check --cluster` detects '
            f'{detected} of the other {len(wrong)}, and exits with status 2 for {unjudged} more.')
