"""Sums up the results of a campaign.

    tally = Tally(mutants, results_by_id, survivors(root))
    print(tally.text())
    tally.unread              # survivors that survivors.yaml does not have
"""

import collections
import pathlib
from typing import Any

import yaml


# "not built": it does not compile, or the service does not start.
# "not run": the campaign ended before it.
NOT_COUNTED = ('not built', 'not run', 'equivalent')
# Counts mutants by the number of cases that detected them, which may be 'all'.
ByCases = collections.Counter[int | str]


def survivors(root: pathlib.Path) -> tuple[dict[str, str], dict[str, str]]:
    """The reasons for survivors by mutant id: for equivalent mutants, and for open ones."""
    listed = yaml.safe_load((root / 'tools/dev/mutants/survivors.yaml').read_text())
    return listed['equivalent'], listed['open']


def rate(detected: int, of: int) -> str:
    return f'{detected} of {of} ({100 * detected / of:.1f} %)' if of else 'none'


class Tally:
    """Counts by subject and by clause, and the survivors that nobody has read yet."""

    def __init__(self, mutants: list[dict[str, Any]], results: dict[str, dict[str, Any]],
                 listed: tuple[dict[str, str], dict[str, str]]) -> None:
        equivalent, self.open = listed
        self.subjects: dict[str, collections.Counter[str]] = {}
        self.clauses: dict[str, ByCases] = collections.defaultdict(collections.Counter)
        self.survived = []   # mutant and result, without the equivalent ones
        for mutant in mutants:
            unknown = 'equivalent' if mutant['id'] in equivalent else 'not run'
            result = results.get(mutant['id'], {'verdict': unknown})
            verdict = result['verdict']
            if verdict == 'detected':
                self.clauses[result['clause']][result['cases']] += 1
            elif verdict not in NOT_COUNTED and mutant['id'] in equivalent:
                verdict = 'equivalent'
            elif verdict not in NOT_COUNTED:
                self.survived.append((mutant, result))
            self.subjects.setdefault(mutant['subject'], collections.Counter())[verdict] += 1
        self.unread = [mutant for mutant, _ in self.survived if mutant['id'] not in self.open]

    def rate(self, subject: str) -> str:
        verdicts = self.subjects[subject]
        counted = sum(verdicts.values()) - sum(verdicts[name] for name in NOT_COUNTED)
        return rate(verdicts['detected'], counted)

    def by_clause(self) -> list[tuple[str, int, ByCases]]:
        """Rows of a clause, its number of mutants, and that number by cases."""
        rows = sorted(self.clauses.items(), key=lambda row: (-sum(row[1].values()), row[0]))
        return [(clause, sum(cases.values()), cases) for clause, cases in rows]

    def text(self) -> str:
        lines = [f'{"detected first by":<52} {"mutants":>7} {"100":>6} {"1000":>6} {"all":>6}'
                 '  cases']
        for clause, count, cases in self.by_clause():
            lines.append(f'{clause:<52} {count:>7} '
                         f'{cases[100]:>6} {cases[1000]:>6} {cases["all"]:>6}')
        for mutant, result in self.survived:
            known = f' (open: {self.open[mutant["id"]]})' if mutant['id'] in self.open else ''
            lines += ['', f'{result["verdict"]}: {mutant["id"]} {result.get("detail", "")}{known}',
                      f'- {mutant["before"]}', f'+ {mutant["after"]}']
        rates = [f'{subject} {self.rate(subject)}, {verdicts["equivalent"]} equivalent, '
                 f'{verdicts["not built"]} not built'
                 for subject, verdicts in self.subjects.items()]
        return '\n'.join([*lines, '', '; '.join(rates)])
