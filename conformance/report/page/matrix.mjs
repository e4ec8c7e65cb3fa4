// Clauses by targets. Each page of the manual is a group of rows that opens and closes; its own row
// has the sums. What is wrong is there in a closed group too. Within the table the arrow keys move, so that one Tab leaves it.

import {breakable, countOf, h} from './dom.mjs';
import {fileName, shortName} from './names.mjs';
import {describe, isBad, VERDICT_NAMES, worstOf} from './verdicts.mjs';

function cellButton(clause, column, target, open) {
  const cell = clause.cells[column];
  const [documented, compatible] = [cell?.documented ?? 'not reached', cell?.compatible ?? 'not reached'];
  const worst = worstOf(cell, target);
  return h('button', {
    type: 'button', class: `cell ${describe(worst).tone}`, tabindex: -1,
    title: `documented: ${documented}; compatible: ${compatible}`,
    onclick: () => open(clause.id, column),
  },
  h('span', {'aria-hidden': 'true'}, describe(documented).sign, ' ', describe(compatible).sign),
  h('span', {class: 'unseen'}, `documented ${documented}, compatible ${compatible}`));
}

function groupsOf(clauses) {
  const groups = new Map();
  for (const clause of clauses) {
    const page = clause.page || 'Undocumented behaviour';
    groups.set(page, [...(groups.get(page) ?? []), clause]);
  }
  return groups;
}

// Counts the clauses of each verdict, the worst first.
function verdictCounts(clauses, column, target) {
  const counts = new Map();
  for (const clause of clauses) {
    const worst = worstOf(clause.cells[column], target);
    counts.set(worst, (counts.get(worst) ?? 0) + 1);
  }
  return VERDICT_NAMES.filter((name) => counts.has(name)).map((name) =>
    h('span', {class: `sum ${describe(name).tone}`, title: name},
      h('span', {'aria-hidden': 'true'}, describe(name).sign), ` ${counts.get(name)}`,
      h('span', {class: 'unseen'}, ` ${name}, `)));
}

// The group's row names the manual page, so only the rest of the id is visible. Screen readers and
// the browser's search still get the whole id.
function nameOf(clause) {
  const [, page, rest] = /^(cmap\.h\.|[^.]+\.)(.*)$/s.exec(clause.id) ?? [null, '', clause.id];
  return h('th', {scope: 'row', 'aria-label': clause.id, title: `${clause.id}: ${clause.text ?? ''}`}, h('span', {class: 'unseen'}, page), breakable(rest));
}

function failsInAnyTarget(clause, targets) {
  return clause.cells.some((cell, column) => isBad(worstOf(cell, targets[column])));
}

function group(page, clauses, targets, open, isOpen) {
  const rows = new Map();  // by clause
  const body = h('tbody', {});
  const toggle = h('button', {
    type: 'button', class: 'page', tabindex: -1, 'aria-expanded': 'false', 'aria-label': `${page}, ${countOf(clauses.length, 'clause')}`, onclick: flip,
  }, h('span', {}, breakable(page), h('span', {class: 'muted'}, ` ${clauses.length}`)));
  body.append(h('tr', {class: 'group'}, h('th', {scope: 'rowgroup'}, toggle),
    targets.map((target, column) => h('td', {}, verdictCounts(clauses, column, target)))));

  function rowOf(clause) {
    if (!rows.has(clause)) {
      rows.set(clause, h('tr', {}, nameOf(clause),
        targets.map((target, column) => h('td', {}, cellButton(clause, column, target, open)))));
    }
    return rows.get(clause);
  }

  // Rows are made when they are first seen: there are hundreds.
  function show(all) {
    toggle.setAttribute('aria-expanded', String(all));
    const shown = all ? clauses : clauses.filter((clause) => failsInAnyTarget(clause, targets));
    body.replaceChildren(body.firstChild, ...shown.map(rowOf));
  }
  function flip() {
    show(toggle.getAttribute('aria-expanded') === 'false');
  }
  show(isOpen);
  return body;
}

function tableHead(targets) {
  const files = [];
  for (const target of targets) {
    if (files.at(-1)?.file === target.file) files.at(-1).count += 1;
    else files.push({file: target.file, count: 1, version: target.version});
  }
  return h('thead', {},
    h('tr', {}, h('th', {scope: 'col', rowspan: 2}, 'Clause'),
      files.map(({file, count, version}) =>
        h('th', {scope: 'colgroup', colspan: count}, breakable(fileName(targets, file)), version && h('span', {class: 'muted'}, ` ${version}`)))),
    h('tr', {}, targets.map((target) => h('th', {scope: 'col'}, shortName(target)))));
}

// One button of the table is a stop of Tab; the arrow keys go to the others.
function moveByArrows(table) {
  const stops = (row) => [...row.querySelectorAll('button')];
  const first = table.querySelector('button');
  if (first) first.tabIndex = 0;
  table.addEventListener('focusin', ({target}) => {
    table.querySelector('button[tabindex="0"]')?.setAttribute('tabindex', -1);
    target.tabIndex = 0;
  });
  table.addEventListener('keydown', (pressed) => {
    const at = pressed.target.closest('tr');
    const column = at && stops(at).indexOf(pressed.target);
    const rows = [...table.querySelectorAll('tbody tr')];
    const down = {ArrowDown: 1, ArrowUp: -1}[pressed.key];
    const across = {ArrowRight: 1, ArrowLeft: -1}[pressed.key];
    if (!at || (!down && !across)) return;
    pressed.preventDefault();
    const row = down ? rows[rows.indexOf(at) + down] : at;
    const buttons = row ? stops(row) : [];
    (buttons[column + (across ?? 0)] ?? (down && buttons.at(0)))?.focus();
  });
}

// `open` is called with a clause's id and a column. `openAll`: whether every group is open.
export function matrix(clauses, targets, open, openAll) {
  const groups = [...groupsOf(clauses)].map(([page, ofPage]) => group(page, ofPage, targets, open, openAll));
  const table = h('table', {class: 'matrix', '--targets': targets.length},
    h('caption', {class: 'unseen'}, 'Verdicts of each clause for each target. The arrow keys move between them.'),
    tableHead(targets), groups);
  moveByArrows(table);
  return table;
}
