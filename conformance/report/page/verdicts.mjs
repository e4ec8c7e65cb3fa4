// What verdicts mean to a reader: their sign, their tone, and which is worse.

import {hasSeveralFiles} from './names.mjs';

// The worst first.
const VERDICTS = {
  'fail': {sign: '✗', tone: 'bad', means: 'The target violates the clause.'},
  'unexpected pass': {sign: '!', tone: 'bad', means: 'A known departure no longer occurs.'},
  'flaky': {sign: '?', tone: 'unsure', means: 'A failure could not be reproduced, and does not count against the target.'},
  'expected fail': {sign: '≈', tone: 'known', means: 'The target violates the clause only in known, recorded ways.'},
  'pass': {sign: '✓', tone: 'good', means: 'The target satisfies the clause.'},
  'inconclusive': {sign: '~', tone: 'unsure', means: 'No case had a conclusive result.'},
  'not reached': {sign: '·', tone: 'none', means: 'No case tested the clause.'},
  'skipped': {sign: '–', tone: 'none', means: 'A prerequisite was missing, or the clause cannot be tested.'},
};

export const VERDICT_NAMES = Object.keys(VERDICTS);

export function describe(verdict) {
  return VERDICTS[verdict] ?? {sign: verdict, tone: 'none', means: ''};
}

export function worse(a, b) {
  return VERDICT_NAMES.indexOf(a) <= VERDICT_NAMES.indexOf(b) ? a : b;
}

// The worst of a cell's two verdicts. What the target does not claim does not count against it.
export function worstOf(cell, target) {
  if (!cell) return 'not reached';
  return target.compatible ? worse(cell.documented, cell.compatible) : cell.documented;
}

export function isBad(verdict) {
  return describe(verdict).tone === 'bad';
}

// Whether a verdict says something of the target. The others depend on which cases were generated.
function isConclusive(verdict) {
  return ['bad', 'known', 'good'].includes(describe(verdict).tone);
}

// Columns to compare: those of one target over all files, or all of a single file.
function comparableColumns(targets) {
  const groups = new Map();
  targets.forEach((target, column) => {
    const key = hasSeveralFiles(targets) ? target.name : '';
    groups.set(key, [...(groups.get(key) ?? []), column]);
  });
  return [...groups.values()];
}

// Whether the targets differ in a clause: {from, to} are columns with different verdicts; else null.
export function changeOf(clause, targets) {
  for (const columns of comparableColumns(targets)) {
    const judged = columns.filter((column) => isConclusive(worstOf(clause.cells[column], targets[column])));
    const first = judged[0];
    const other = judged.findLast((column) =>
      worstOf(clause.cells[column], targets[column]) !== worstOf(clause.cells[first], targets[first]));
    if (other !== undefined) return {from: first, to: other};
  }
  return null;
}
