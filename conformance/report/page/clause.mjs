// One clause, as one target keeps it: what is promised, what was seen, and how to see it again.

import {withPlan} from './commands.mjs';
import {breakable, copyable, h, sentence, withoutRuns} from './dom.mjs';
import {columnTitle} from './names.mjs';
import {sequence} from './sequence.mjs';
import {describe, VERDICT_NAMES, worse, worstOf} from './verdicts.mjs';

function verdictLabel(name) {
  const {sign, tone} = describe(name);
  return h('span', {class: `verdict ${tone}`}, h('span', {'aria-hidden': 'true'}, sign), ` ${name}`);
}

function promiseSection(clause) {
  const source = [clause.page, clause.place].filter(Boolean).join(', ');
  return [
    h('p', {class: 'promise'}, clause.text ?? 'This version of cmapsim does not know this clause.'),
    h('p', {class: 'muted source'}, source, clause.sentence && [': ', h('q', {}, clause.sentence)]),
    clause.not_judged && h('p', {}, `This clause cannot be tested. ${clause.not_judged}`),
    clause.judged_as && h('p', {}, 'Its verdict is derived from: ',
      clause.judged_as.map((id, i) => [i > 0 && ', ', h('a', {href: `#${id}`}, id)])),
  ];
}

function targetButtons(clause, data, column, show) {
  return h('div', {class: 'targets', role: 'group', 'aria-label': 'Target'},
    data.targets.map((target, i) => {
      const {sign, tone} = describe(worstOf(clause.cells[i], target));
      return h('button', {type: 'button', class: 'target', 'aria-pressed': String(i === column), onclick: () => show(i)},
        h('span', {class: `sign ${tone}`, 'aria-hidden': 'true'}, sign), ` ${columnTitle(data.targets, i)}`);
    }));
}

// The reasons of known departures, with the situations in which they show.
function knownDepartures(cell, sentences) {
  const known = new Map();
  for (const met of (cell.met ?? []).filter((one) => one.known)) {
    known.set(met.known, [...(known.get(met.known) ?? []), sentences[met.id]].filter(Boolean));
  }
  const inDetail = / \(known: (.*)\)$/s.exec(cell.detail);
  if (known.size === 0 && inDetail) known.set(inDetail[1], []);
  return known.size > 0 && h('aside', {class: 'known'},
    h('h3', {}, known.size === 1 ? 'Known departure' : 'Known departures'),
    [...known].map(([reason, when]) => h('p', {}, reason,
      when.length > 0 && h('span', {class: 'muted'}, ` Seen with: ${when.join('; ')}.`))));
}

function situationTable(met, name) {
  const caption = 'Situations reached';
  return h('div', {class: 'scroll', tabindex: 0, role: 'region', 'aria-label': caption}, h('table', {class: 'plain'},
    h('caption', {class: 'unseen'}, caption),
    h('thead', {}, h('tr', {}, ['situation', 'documented', 'compatible', 'cases', 'outcomes'].map((title) =>
      h('th', {scope: 'col'}, title)))),
    h('tbody', {}, met.map((one) => h('tr', {},
      h('th', {scope: 'row'}, name(one.id)),
      h('td', {}, verdictLabel(one.documented)), h('td', {}, verdictLabel(one.compatible)),
      h('td', {class: 'number'}, one.failing > 0 ? `${one.failing} of ${one.cases} fail` : String(one.cases)),
      h('td', {}, Object.entries(one.outcomes).map(([outcome, cases]) => h('p', {}, `${outcome} (${cases})`))))))));
}

function situationsSection(clause, cell, sentences) {
  const rank = (one) => VERDICT_NAMES.indexOf(worse(one.documented, one.compatible));
  // The failing situations come first, because some clauses have dozens of situations.
  const met = [...(cell.met ?? [])].sort((a, b) => rank(a) - rank(b));
  const bare = new Set(met.map((one) => one.id.replace(/\(.*/s, '')));
  const unmet = (clause.situations ?? []).filter((id) => !bare.has(id));
  if (met.length + unmet.length === 0) return null;
  const name = (id) => (id === 'usual' ? 'the normal case' : [sentences[id], h('code', {class: 'muted'}, ` ${id}`)]);
  return h('section', {},
    h('h3', {}, 'Situations'),
    met.length > 0 && situationTable(met, name),
    unmet.length > 0 && h('details', {open: unmet.length <= 6},
      h('summary', {}, `Not reached: ${unmet.length}`),
      h('ul', {}, unmet.map((id) => h('li', {}, name(id))))));
}

function evidenceSections(clause, cell, data) {
  if (!cell.plan) return null;
  const text = data.texts[cell.text];
  const trace = data.texts[cell.trace];
  const program = data.texts[cell.program];
  return [
    trace && h('section', {},
      h('h3', {}, 'What happens'),
      cell.trace_of !== undefined && h('p', {class: 'muted'},
        `This trace was recorded on ${columnTitle(data.targets, cell.trace_of)}, with the same library.`),
      sequence(trace, text ?? '', data.operations, `Trace of ${clause.id}`)),
    h('section', {},
      h('h3', {}, 'How to reproduce'),
      copyable(withPlan(cell.replay, text), 'The command that replays the plan', 'command'),
      h('p', {class: 'muted'}, text ? 'The command includes the plan. If your copy of the library is elsewhere, change its path.'
        : 'The plan is too long for this page.'),
      program && h('details', {}, h('summary', {}, 'A C program that reproduces it without cmapsim'),
        copyable(program, 'C program'))),
  ];
}

// Fills the dialog. `show` is called with the column that is asked for.
export function fillClause(dialog, data, clause, column, show) {
  const cell = clause.cells[column];
  const detail = (cell?.seen ?? cell?.detail)?.replace(/ \(known: .*\)$/s, '');
  // If the detail is from another case than the diagram, it follows the diagram, and its title says so.
  const ofPlan = cell && (cell.seen !== undefined || !cell.plan);
  const seen = detail && h('section', {}, h('h3', {}, ofPlan ? 'Observed behaviour' : 'Observed in another case'),
    h('p', {class: 'seen'}, sentence(withoutRuns(detail))));
  dialog.replaceChildren(
    h('header', {},
      h('h2', {id: 'clause-title', tabindex: -1}, breakable(clause.id)),
      h('button', {type: 'button', class: 'quiet', 'aria-label': 'Close', onclick: () => dialog.close()}, '✕')),
    h('div', {class: 'body'},
      promiseSection(clause),
      targetButtons(clause, data, column, show),
      cell ? [
        h('dl', {class: 'facts'},
          h('div', {}, h('dt', {}, 'documented'), h('dd', {}, verdictLabel(cell.documented))),
          h('div', {}, h('dt', {}, 'compatible'), h('dd', {}, verdictLabel(cell.compatible))),
          h('div', {}, h('dt', {}, 'cases'), h('dd', {}, String(cell.cases)))),
        knownDepartures(cell, data.situations),
        ofPlan && seen,
        evidenceSections(clause, cell, data),
        !ofPlan && seen,
        situationsSection(clause, cell, data.situations),
      ] : h('p', {}, 'This target has no result for the clause.')));
}
