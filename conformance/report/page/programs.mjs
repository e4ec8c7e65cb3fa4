// What a sweep or a fuzzing of a program found: what was seen, why it is wrong, and how to see it again.

import {forReader, withPlan} from './commands.mjs';
import {breakable, copyable, countOf, h, sentence, withoutRuns} from './dom.mjs';
import {sequence} from './sequence.mjs';
import {fileRow, testedList} from './tested.mjs';

const freshOf = (search) => search.findings.filter((finding) => !finding.known);
const programName = (search) => search.program[0].split('/').at(-1);

export function programHeadline(searches) {
  const names = (some) => [...new Set(some.map(programName))].join(', ');
  const broken = searches.filter((search) => freshOf(search).length > 0);
  const findings = broken.reduce((sum, search) => sum + freshOf(search).length, 0);
  if (findings > 0) return {tone: 'bad', text: `${countOf(findings, 'finding')} in ${names(broken)}`};
  const open = searches.filter((search) => search.summary.status !== 0);
  if (open.length > 0) return {tone: 'unsure', text: `The search for defects in ${names(open)} is not complete`};
  return {tone: 'good', text: `No finding in ${names(searches)}`};
}

function whereAndWhen(finding) {
  return [
    finding.call && `in ${finding.call}`,
    (finding.injected_in || finding.from) && `called from ${finding.injected_in || finding.from}`,
    finding.wrong_in && `misbehaves in ${finding.wrong_in}`,
    `with ${Object.keys(finding.faults).slice(0, 3).join(', ')}${Object.keys(finding.faults).length > 3 ? ' and others' : ''}`,
    countOf(finding.runs, 'run'),
  ].filter(Boolean).join(' · ');
}

// Results of earlier versions lack all of this but the directory.
function findingEvidence(finding, operations) {
  return h('div', {class: 'body'},
    finding.known && h('p', {}, `Known: ${finding.known}`),
    finding.output && h('section', {}, h('h3', {}, 'Program output'), copyable(finding.output, 'Output diff')),
    finding.trace?.length > 0 && h('section', {}, h('h3', {}, 'What happens around the fault'),
      sequence(finding.trace, finding.plan, operations, `Trace of ${finding.id}`)),
    finding.again && h('section', {}, h('h3', {}, 'How to reproduce'),
      copyable(withPlan(finding.again, finding.plan), 'The command with its plan', 'command')),
    finding.directory && h('p', {class: 'muted'}, 'Saved in: ', breakable(finding.directory)));
}

function findingRow(finding, operations) {
  const row = h('details', {},
    h('summary', {class: `finding ${finding.known ? 'known' : 'bad'}`},
      h('strong', {}, sentence(withoutRuns(finding.detail))),
      h('span', {}, `${sentence(finding.kind)}${finding.sentence ? `: ${finding.sentence}` : ''}`),
      h('small', {class: 'muted'}, whereAndWhen(finding))));
  row.addEventListener('toggle', () => row.append(findingEvidence(finding, operations)), {once: true});
  return h('li', {}, row);
}

export function programPanel(search, operations) {
  const part = (title, findings) => findings.length > 0 &&
    [h('h2', {}, title), h('ul', {class: 'findings'}, findings.map((finding) => findingRow(finding, operations)))];
  const injected = search.counts.struck === undefined ? '' : `, ${countOf(search.counts.struck, 'fault')} injected`;
  return h('section', {class: 'panel program'},
    testedList([['command', h('code', {}, search.program.join(' '))],
      ...search.identity.files.filter((file) => file.role !== 'libcorosync_common').map(fileRow),
      [search.search, `${countOf(search.counts.runs ?? 0, 'run')}${injected}`]]),
    search.trouble && h('p', {}, sentence(search.trouble)),
    part('Findings', freshOf(search)),
    part('Known findings', search.findings.filter((finding) => finding.known)),
    search.of_libraries.length > 0 && h('details', {},
      h('summary', {}, `Defects in libcmap or libqb (not counted as findings): ${search.of_libraries.length}`),
      h('ul', {}, search.of_libraries.map((one) => h('li', {}, h('p', {}, one.reason), h('small', {class: 'muted'}, whereAndWhen(one)))))),
    h('details', {}, h('summary', {}, 'Repeat the search'),
      search.notes.map((note) => h('p', {class: 'muted'}, sentence(note))),
      copyable(forReader(search.identity.command), 'The command that repeats the search', 'command')));
}
