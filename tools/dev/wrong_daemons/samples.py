"""The random mutants of the daemon: samples.jsonl, and what survivors.yaml says of some.

    for mutant in read_samples():
        wrong = mutant.apply(source)

A mutant is a place and an operator. It has no text of corosync, only a digest of its line.
"""

import dataclasses
import hashlib
import json
import pathlib
import re

import yaml
from table import Problem, without_comments

SAMPLES = pathlib.Path(__file__).absolute().with_name('samples.jsonl')
SURVIVORS = SAMPLES.with_name('survivors.yaml')
LOGGING = re.compile(r'\b(\w*log_printf\w*|\w+_log|\w*LOGSYS_PERROR|ENTER|LEAVE|TRACE\d)\s*\(')


def digest(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()[:8]


@dataclasses.dataclass(frozen=True)
class Mutant:
    sample: int
    file: str
    function: str
    line: int  # from 1
    column: int  # from 0
    length: int
    kind: str  # operator, constant, deletion, or condition, which is negated
    to: str
    line_digest: str
    # From survivors.yaml.
    effect: str = ''
    harmless: bool = False

    package = 'corosync'

    @property
    def name(self) -> str:
        return f'{self.file}-{self.line}-{self.column}-{self.kind}'

    @property
    def change(self) -> str:
        return digest(f'{self.name} {self.length} {self.to} {self.line_digest}')

    def apply(self, source: str) -> str:
        lines = source.split('\n')
        if len(lines) < self.line or digest(lines[self.line - 1]) != self.line_digest:
            raise Problem(f'line {self.line} is not as in the source that the sample is from')
        begin = sum(len(line) + 1 for line in lines[:self.line - 1]) + self.column
        end = begin + self.length
        new = f'!({source[begin:end]})' if self.kind == 'condition' else self.to
        return source[:begin] + new + source[end:]


def mutant_at(sample: int, file: str, source: str, place: dict) -> Mutant:
    """`place` is that of a candidate (tools/dev/mutants/candidates.py)."""
    begin = place['begin']
    line = source.count('\n', 0, begin) + 1
    return Mutant(sample, file, place['function'], line, begin - source.rfind('\n', 0, begin) - 1,
                  place['end'] - begin, place['kind'], place['to'],
                  digest(source.split('\n')[line - 1]))


def without_logging(source: str) -> str:
    """The source with blanks in place of its comments and of its calls that log."""
    code = without_comments(source)
    for call in LOGGING.finditer(code):
        end = re.compile(r'\)\s*;|\n#').search(code, call.start())
        if end:
            code = code[:call.start()] + ' ' * (end.end() - call.start()) + code[end.end():]
    return code


def read_samples() -> list[Mutant]:
    lines = SAMPLES.read_text().splitlines() if SAMPLES.exists() else []
    survivors = yaml.safe_load(SURVIVORS.read_text()) or {}
    mutants = [Mutant(**json.loads(line)) for line in lines]
    return [dataclasses.replace(one, **survivors.get(one.name, {})) for one in mutants]


def append_sample(mutants: list[Mutant]) -> None:
    with SAMPLES.open('a') as file:
        for mutant in mutants:
            row = dataclasses.asdict(mutant)
            del row['effect'], row['harmless']
            file.write(json.dumps(row) + '\n')
