// The page: the overview, the filters and the matrix, and one clause at a time above them. Which
// clause is open stands in the address, so that it can be sent to somebody, and Back closes it.

import {fillClause} from './clause.mjs';
import {countOf, h} from './dom.mjs';
import {functionOf, isFiltered, MODES, NO_FILTER, select} from './filter.mjs';
import {matrix} from './matrix.mjs';
import {hasSeveralFiles} from './names.mjs';
import {headline, overview} from './overview.mjs';
import {describe, VERDICT_NAMES} from './verdicts.mjs';

const data = JSON.parse(document.getElementById('data').textContent);
const byId = new Map(data.clauses.map((clause) => [clause.id, clause]));
const dialog = document.getElementById('clause');
const filters = document.getElementById('filters');

const addressOf = (id, column) => `#${id}/${column}`;

function showClause() {
  const [id, column] = decodeURIComponent(location.hash.slice(1)).split('/');
  const clause = byId.get(id);
  if (!clause) return dialog.open && dialog.close();
  const known = Number(column);
  const shown = known in data.targets ? known : 0;
  fillClause(dialog, data, clause, shown, (next) => location.replace(addressOf(id, next)));
  if (!dialog.open) dialog.showModal();
  dialog.querySelector('.body').scrollTop = 0;
  return dialog.querySelector('h2').focus();
}

function openClause(id, column) {
  location.hash = addressOf(id, column);
}

function filterOf(form) {
  const values = new FormData(form);
  return {...NO_FILTER, ...Object.fromEntries(values), changed: values.has('changed')};
}

// With more open rows, each keystroke in the search field would be slow.
const MOST_OPEN = 80;

function showClauses() {
  const filter = filterOf(filters);
  const shown = select(data.clauses, data.targets, filter);
  const openAll = isFiltered(filter) && shown.length <= MOST_OPEN;
  document.getElementById('count').textContent = isFiltered(filter)
    ? `${shown.length} of ${countOf(data.clauses.length, 'clause')}` : countOf(data.clauses.length, 'clause');
  document.getElementById('matrix').replaceChildren(
    shown.length > 0 ? matrix(shown, data.targets, openClause, openAll) : h('p', {}, 'No clause matches.'));
}

function choice(name, title, options) {
  return h('label', {}, title, h('select', {name},
    h('option', {value: ''}, 'all'), options.map(([value, text]) => h('option', {value}, text))));
}

function fillFilters() {
  const functions = [...new Set(data.clauses.map((clause) => functionOf(clause.id)))].sort();
  const same = (word) => [word, word];
  const changed = () => h('label', {class: 'check'}, h('input', {type: 'checkbox', name: 'changed'}),
    hasSeveralFiles(data.targets) ? 'changed' : 'targets differ');
  filters.append(
    h('label', {class: 'search'}, 'Search', h('input', {type: 'search', name: 'search', placeholder: 'press /', autocomplete: 'off'})),
    choice('function', 'Function', functions.map(same)),
    choice('mode', 'Dispatch mode', MODES.map(same)),
    choice('verdict', 'Verdict', [['look', 'needs attention'], ...VERDICT_NAMES.map(same)]),
    ...(data.targets.length > 1 ? [changed()] : []),
    h('button', {type: 'reset', class: 'quiet'}, 'Clear'));
  filters.addEventListener('input', showClauses);
  filters.addEventListener('reset', () => setTimeout(showClauses));
  filters.addEventListener('submit', (event) => event.preventDefault());
}

function showChanged() {
  filters.reset();
  filters.elements.changed.checked = true;
  showClauses();
  document.getElementById('clauses').focus();
}

function fillTheme() {
  const button = document.getElementById('theme');
  const root = document.documentElement;
  let dark = matchMedia('(prefers-color-scheme: dark)').matches;
  const show = () => { button.textContent = dark ? 'Light' : 'Dark'; };
  show();
  button.addEventListener('click', () => {
    dark = !dark;
    root.dataset.theme = dark ? 'dark' : 'light';
    show();
  });
}

document.title = `${headline(data).text} - cmapsim report`;
document.getElementById('overview').append(...overview(data, openClause, showChanged).filter(Boolean));
document.getElementById('legend').append(...VERDICT_NAMES.map((name) => h('div', {class: describe(name).tone},
  h('dt', {}, h('span', {class: 'sign', 'aria-hidden': 'true'}, describe(name).sign), ` ${name}`), h('dd', {}, describe(name).means))));
// Results of programs have no clauses.
for (const part of document.querySelectorAll('#clauses, .skip')) part.hidden = data.targets.length === 0;
fillTheme();
fillFilters();
showClauses();
showClause();

addEventListener('hashchange', showClause);
dialog.addEventListener('close', () => {
  // Remove the clause from the address. replaceState does that without scrolling the page.
  if (byId.has(decodeURIComponent(location.hash.slice(1)).split('/')[0])) history.replaceState(null, '', location.pathname);
});
dialog.addEventListener('click', (event) => event.target === dialog && dialog.close());
addEventListener('keydown', (event) => {
  if (event.key !== '/' || dialog.open || event.target.matches('input, select')) return;
  event.preventDefault();
  filters.elements.search.focus();
});
// The browser test prints this time, from which on the page reacts to the user.
document.documentElement.dataset.ready = String(Math.round(performance.now()));
