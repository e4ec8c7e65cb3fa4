// What a release manager reads first: what was tested, does it conform, what is wrong, what has changed.

import {forReader} from './commands.mjs';
import {breakable, countOf, h, sentence, withOptions, withoutRuns} from './dom.mjs';
import {columnTitle, hasSeveralFiles} from './names.mjs';
import {programHeadline, programPanel} from './programs.mjs';
import {tested} from './tested.mjs';
import {changeOf, describe, isBad, worstOf} from './verdicts.mjs';

const MOST_ROWS = 8;
const MOST_DEPARTURES = 3;

// By the exit status of the check.
const STATUS = [
  {tone: 'good', sign: '✓'},
  {tone: 'bad', sign: '✗'},
  {tone: 'unsure', sign: '?'},
];
// A check that was asked for little ends with 0, and proves nothing.
const LITTLE = {tone: 'unsure', sign: '~'};

function statusOf(target) {
  // A clause that failed counts, even if the check then came to no end.
  if (target.causes.length > 0) return STATUS[1];
  if (target.status === 0 && !target.outcome.startsWith('conforms')) return LITTLE;
  return STATUS[target.status] ?? STATUS[2];
}

// The verdict of the checks, or that of the programs if it is worse.
export function headline({targets, programs}) {
  const all = [targets.length > 0 && checkHeadline(targets), programs.length > 0 && programHeadline(programs)].filter(Boolean);
  const rank = ({tone}) => ['bad', 'unsure', 'good'].indexOf(tone);
  return all.sort((a, b) => rank(a) - rank(b))[0];
}

function checkHeadline(targets) {
  const like = (status) => targets.filter((target) => statusOf(target) === status);
  // The targets of one check are one library.
  const isOne = (number) => number === targets.length && !hasSeveralFiles(targets);
  const has = (role) => targets.some((target) => target.files.some((file) => file.role === role));
  const subject = has('service') ? 'The service' : has('corosync') ? 'The corosync build' : 'The library';
  const of = (number) => (isOne(number) ? subject : `${number === targets.length ? 'All' : `${number} of`} ${targets.length} targets`);
  const verb = (number, one, many) => (isOne(number) || number === 1 ? one : many);
  const [, bad, unsure] = STATUS.map((status) => like(status).length);
  if (bad > 0) return {tone: 'bad', text: `${of(bad)} ${verb(bad, 'does not conform', 'do not conform')}`};
  if (unsure > 0) return {tone: 'unsure', text: `${of(unsure)} ${verb(unsure, 'has', 'have')} no conclusive result`};
  const [little] = like(LITTLE);
  if (little) {
    // "no difference in 300 cases; 48 clauses need more for evidence"
    const [said] = little.outcome.split(/[;:(]/);
    return {tone: 'unsure', text: said[0].toUpperCase() + said.slice(1).trimEnd()};
  }
  return {tone: 'good', text: `${of(targets.length)} ${verb(targets.length, 'conforms', 'conform')}`};
}

// The causes of all targets, by clause; that which shows in most targets first.
export function causesOf(targets) {
  const causes = new Map();
  targets.forEach((target, column) => {
    for (const cause of target.causes) {
      const known = causes.get(cause.clause) ?? {...cause, columns: [], also: new Set()};
      known.columns.push(column);
      for (const clause of cause.also) known.also.add(clause);
      causes.set(cause.clause, known);
    }
  });
  return [...causes.values()].sort((a, b) => b.columns.length - a.columns.length);
}

function card(target, column, targets) {
  const {tone, sign} = statusOf(target);
  // The card leaves the failing clauses to the panel of causes, and has the skipped ones in its details.
  const [, said, skipped] = /^(.*?)(?:; skipped: (.*))?$/s.exec(target.outcome);
  const outcome = said.replace(/^(does not conform: \d+ clauses?):.*$/s, '$1');
  return h('li', {class: `card ${tone}`},
    h('h3', {}, h('span', {class: 'sign', 'aria-hidden': 'true'}, sign), ` ${columnTitle(targets, column)}`),
    h('p', {}, withOptions(outcome), skipped && '; some clauses skipped'),
    h('details', {}, h('summary', {}, target.version ? `libcmap ${target.version}` : 'libcmap of unknown version'),
      h('dl', {class: 'identity'},
        skipped && h('div', {}, h('dt', {}, 'skipped'), h('dd', {}, skipped)),
        target.files.map((file) => h('div', {}, h('dt', {}, `${file.role} ${file.version}`),
          h('dd', {}, file.path, h('code', {class: 'muted'}, ` ${file.sha256.slice(0, 12)}`)))),
        h('div', {}, h('dt', {}, 'results'), h('dd', {}, target.file)),
        h('div', {}, h('dt', {}, 'cases'), h('dd', {}, `${target.cases}, seed ${target.seed}`)),
        h('div', {}, h('dt', {}, `cmapsim ${target.cmapsim}`), h('dd', {}, target.kernel)),
        h('div', {}, h('dt', {}, 'command'), h('dd', {}, h('code', {}, forReader(target.command)))))));
}

function withCountOfRest(rows, rest) {
  return rest > 0 ? [...rows, h('li', {class: 'muted'}, `and ${rest} more`)] : rows;
}

// "cmap_dispatch(3) requires for CS_DISPATCH_ALL: Every callback ..."
function promiseOf(clause) {
  if (!clause?.text) return null;
  const constant = /\b(CS|CMAP)_[A-Z_0-9]+/.exec(clause.place)?.[0];
  const who = clause.level === 'undocumented' ? 'Undocumented behaviour of corosync'
    : `${clause.page} requires${constant ? ` for ${constant}` : ''}`;
  return h('span', {}, h('span', {class: 'muted'}, `${who}: `), clause.text);
}

function causesPanel(data, open) {
  const causes = causesOf(data.targets);
  const clauses = new Map(data.clauses.map((clause) => [clause.id, clause]));
  const rows = causes.slice(0, MOST_ROWS).map((cause) => h('li', {},
    h('button', {type: 'button', class: 'finding bad', onclick: () => open(cause.clause, cause.columns[0])},
      h('strong', {}, sentence(withoutRuns(cause.detail || cause.clause))),
      promiseOf(clauses.get(cause.clause)),
      h('small', {class: 'muted'}, [
        cause.clause,
        `fails in ${cause.cases} of ${countOf(cause.of, 'case')}`,
        cause.also.size > 0 && `${cause.also.size} more ${cause.also.size === 1 ? 'clause fails' : 'clauses fail'} for the same reason`,
        cause.columns.length < data.targets.length && cause.columns.map((column) => columnTitle(data.targets, column)).join('; '),
      ].filter(Boolean).join(' · ')))));
  return causes.length > 0 && h('section', {class: 'panel'},
    h('h2', {}, 'Failures'), h('ul', {class: 'findings'}, withCountOfRest(rows, causes.length - MOST_ROWS)));
}

function departuresPanel({departures, clauses, targets}, open) {
  const columnOf = (id) => clauses.find((clause) => clause.id === id).cells
    .findIndex((cell, column) => worstOf(cell, targets[column]) === 'expected fail');
  const row = (one) => h('li', {},
    h('button', {type: 'button', class: 'finding known', onclick: () => open(one.clause, columnOf(one.clause))},
      h('strong', {}, one.harm && `${sentence(one.harm)}: `, breakable(one.clause)),
      h('span', {}, one.reason),
      h('small', {class: 'muted'}, [one.situation, ...one.patches.map((name) => `patch ${name}`)].filter(Boolean).join(' · '))));
  const rest = departures.list.slice(MOST_DEPARTURES);
  return Boolean(departures.list.length > 0 || departures.note) && h('section', {class: 'panel departures'},
    h('h2', {}, 'Known departures'), h('p', {}, `${departures.harm}. `, withOptions(departures.patches)),
    Boolean(departures.note) && h('p', {}, departures.note),
    h('ul', {class: 'findings'}, departures.list.slice(0, MOST_DEPARTURES).map(row)),
    rest.length > 0 && h('details', {}, h('summary', {}, `${rest.length} more (excluding derived clauses)`), h('ul', {class: 'findings'}, rest.map(row))));
}

function changesPanel(data, open, showAll) {
  const changes = data.clauses
    .filter((clause) => !clause.judged_as)  // a clause that is judged as others would repeat their changes
    .map((clause) => ({clause, change: changeOf(clause, data.targets)}))
    .filter(({change}) => change !== null);
  if (!hasSeveralFiles(data.targets) || changes.length === 0) return null;
  const verdictIn = ({clause}, column) => worstOf(clause.cells[column], data.targets[column]);
  changes.sort((a, b) => isBad(verdictIn(b, b.change.to)) - isBad(verdictIn(a, a.change.to)));
  const rows = changes.slice(0, MOST_ROWS).map((one) => {
    const [from, to] = [verdictIn(one, one.change.from), verdictIn(one, one.change.to)];
    return h('li', {}, h('button', {type: 'button', class: `finding ${describe(to).tone}`,
      onclick: () => open(one.clause.id, one.change.to)},
    h('strong', {}, breakable(one.clause.id)), h('span', {}, `${from} → ${to}`),
    h('small', {class: 'muted'}, columnTitle(data.targets, one.change.to))));
  });
  return h('section', {class: 'panel changes'}, h('h2', {}, 'What has changed'),
    h('ul', {class: 'findings'}, rows),
    changes.length > MOST_ROWS && h('button', {type: 'button', class: 'quiet', onclick: showAll}, `Show all ${changes.length}`));
}

export function overview(data, open, showChanged) {
  const {tone, text} = headline(data);
  const checked = data.targets.length > 0;
  return [
    h('h1', {class: tone}, text),
    checked && tested(data.targets),
    h('div', {class: 'panels'}, causesPanel(data, open), changesPanel(data, open, showChanged)),
    checked && h('section', {class: 'panel'}, h('h2', {}, 'Targets'), h('ul', {class: 'cards'}, data.targets.map(card))),
    departuresPanel(data, open),
    ...data.programs.map((search) => programPanel(search, data.operations)),
  ];
}
