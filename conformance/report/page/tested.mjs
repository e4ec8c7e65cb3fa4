// What was tested: each file with its version and its hash.

import {breakable, h} from './dom.mjs';

const HASH_DIGITS = 12;

export function fileRow(file) {
  return [file.role, [
    h('strong', {}, file.path.split('/').at(-1)), ` ${file.version || 'of unknown version'} `,
    file.sha256 && h('code', {class: 'muted whole', title: file.sha256}, `sha256 ${file.sha256.slice(0, HASH_DIGITS)}`)]];
}

export function testedList(rows) {
  return h('dl', {class: 'tested'}, rows.map(([name, value]) => [h('dt', {}, name), h('dd', {}, value)]));
}

// The files of one check. Its targets have them in common.
function rowsOfCheck(targets) {
  const [{files, library, version}] = targets;
  // A driver may know a version that its file does not.
  const first = {role: 'libcmap', path: library, sha256: '', ...files[0], version: files[0]?.version || version};
  const daemons = files.filter((file) => ['corosync', 'service'].includes(file.role));
  const simulated = targets.some((target) => target.service === 'sim');
  return [
    first.role === 'driver' ? ['driver', [breakable(first.path), ` ${first.version}`]] : ['library', fileRow(first)[1]],
    ...files.filter((file) => file.role === 'libqb').map(fileRow),
    ['daemon', [daemons.map((file) => fileRow(file)[1]), simulated && (daemons.length > 0 ? ', and a simulated one' : 'simulated')]],
  ];
}

export function tested(targets) {
  const files = [...new Set(targets.map((target) => target.file))];
  return h('div', {class: 'checks'}, files.map((file) => testedList([
    ...(files.length > 1 ? [['results', breakable(file)]] : []),
    ...rowsOfCheck(targets.filter((target) => target.file === file))])));
}
