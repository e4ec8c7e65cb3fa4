// A trace as a diagram: who does what to whom, in order. docs/reference/traces.md has the lines.
//
//   const {actors, events} = diagramOf(lines, planText, operations);
//   actors    // ['client', 'service', 'peer']
//   events[2] // {at: 0n, kind: 'call', from: 0, to: 1, label: 'set', rest: 'key=test.a', words: '...'}

const MARKS = new Set('><!~@*=');

// Returns null unless the line is of the API level.
export function parseLine(line) {
  const match = /^(\d+) (\S)(?: (.*))?$/.exec(line);
  if (!match || !MARKS.has(match[2])) return null;
  const words = (match[3] ?? '').split(' ');
  const event = {at: BigInt(match[1]), mark: match[2], step: -1, word: '', rest: '', task: 0};
  if (event.mark !== '=') event.step = Number(words.shift());
  if (!'!~'.includes(event.mark)) event.word = words.shift() ?? '';
  if (event.mark !== '=' && /^task=\d+$/.test(words.at(-1) ?? '')) {
    event.task = Number(words.pop().slice('task='.length));
  }
  event.rest = words.join(' ');
  return event;
}

// What the plan says of each step: steps are numbered in the order of the text.
export function stepsOf(planText) {
  const text = planText.replace(/^\s*#.*$/gm, '');
  const starts = [...text.matchAll(/(?<=[\s{,-])op:\s*(\w+)/g)];
  return starts.map((start, i) => {
    const fields = text.slice(start.index, starts[i + 1]?.index);
    const field = (name) => new RegExp(`(?<=[\\s{,])${name}:\\s*("[^"]*"|[^,}\\n]+)`).exec(fields)?.[1].trim();
    return {op: start[1], by: field('by'), peer: Number(field('peer') ?? 0), key: field('key'), value: field('value'),
      action: field('action'), signal: field('signal')};
  });
}

const NANOS = [['d', 86400000000000n], ['h', 3600000000000n], ['min', 60000000000n],
  ['s', 1000000000n], ['ms', 1000000n], ['µs', 1000n], ['ns', 1n]];

// At most two units: "1 d 2 h". Nothing is rounded up.
export function formatTime(nanos) {
  const parts = [];
  let rest = nanos;
  for (const [unit, length] of NANOS) {
    if (rest >= length) parts.push(`${rest / length} ${unit}`);
    rest %= length;
    if (parts.length === 2) break;
  }
  return parts.join(' ') || '0';
}

// The columns of a diagram, each made when it is first named.
class Actors {
  constructor() {
    this.names = ['client', 'service'];
  }

  number(name) {
    if (!this.names.includes(name)) this.names.push(name);
    return this.names.indexOf(name);
  }

  client(task) {
    return this.number(task === 0 ? 'client' : `client, task ${task}`);
  }
}

const SERVICE = 1;

function eventOfOthers(event, steps, operations, actors) {
  const step = steps[event.step]?.op === event.word ? steps[event.step] : {};
  const what = step.action ?? step.signal ?? [step.key, step.value].filter(Boolean).join(' = ');
  const common = {label: event.word, rest: [what, event.rest].filter(Boolean).join(', ')};
  if (operations[event.word] === 'client') return {...common, kind: 'signal', from: 0, to: 0, who: 'another process'};
  if (operations[event.word] === 'service' || step.by === 'service') {
    return {...common, kind: 'own', from: SERVICE, to: SERVICE, who: 'the service'};
  }
  const name = step.peer ? `peer ${step.peer}` : 'peer';
  return {...common, kind: 'call', from: actors.number(name), to: SERVICE, who: `the ${name}`};
}

function eventOfClient(event, operations, actors, open) {
  const client = actors.client(event.task);
  const who = `the ${actors.names[client]}`;
  const inside = open.get(event.task) ?? [];
  open.set(event.task, inside);
  const inClient = {from: client, to: client, who};
  switch (event.mark) {
    case '>': {
      inside.push(event.word);
      const place = operations[event.word] ? inClient : {from: client, to: SERVICE, who};
      return {...place, kind: operations[event.word] ? 'own' : 'call', label: event.word, rest: event.rest};
    }
    case '<': {
      const call = inside.pop();
      const place = operations[call] ? inClient : {from: SERVICE, to: client, who};
      const failed = event.word !== 'CS_OK';
      return {...place, kind: failed ? 'error' : 'return', label: event.word, rest: event.rest, call};
    }
    case '!': {
      const signal = /^signal=(\S+)/.exec(event.rest)?.[1];
      inside.push(signal ? 'handler' : 'callback');
      if (signal) return {...inClient, kind: 'signal', label: signal, rest: 'its handler runs'};
      return {from: SERVICE, to: client, who, kind: 'callback', label: 'callback', rest: event.rest};
    }
    default:
      return {...inClient, kind: 'own', label: `${inside.pop() ?? 'callback'} returns`, rest: event.rest};
  }
}

// One sentence, for people who step through the trace or hear it.
function sentenceOf(event) {
  const rest = event.rest ? `: ${event.rest}` : '';
  switch (event.kind) {
    case 'call': return `${event.who} calls ${event.label}${rest}`;
    case 'return':
    case 'error': return `${event.call ?? 'the call'} returns ${event.label} to ${event.who}${rest}`;
    case 'callback': return `${event.who} runs a callback${rest}`;
    case 'signal': return event.label === 'signal' ? `a signal arrives${rest}` : `${event.label}${rest}`;
    case 'fault': return `a fault is injected: ${event.label}${rest}`;
    case 'ending': return `the run ends: ${event.label}${rest}`;
    default: return event.who === `the ${event.label}` ? `${event.who}${rest}` : `${event.who}: ${event.label}${rest}`;
  }
}

// `operations` says who carries out each operation that is no call of libcmap: 'client' or 'service'.
export function diagramOf(lines, planText, operations) {
  const actors = new Actors();
  const steps = stepsOf(planText);
  const open = new Map();  // by task: the calls that have not returned
  const events = [];
  for (const line of lines) {
    const event = parseLine(line);
    if (!event) continue;
    let shown;
    if (event.mark === '*') {
      const at = event.word.startsWith('service.') ? SERVICE : 0;
      shown = {kind: 'fault', from: at, to: at, label: event.word, rest: event.rest};
    } else if (event.mark === '=') {
      shown = {kind: 'ending', from: 0, to: 0, label: event.word, rest: event.rest};
    } else if (event.mark === '@') {
      shown = eventOfOthers(event, steps, operations, actors);
    } else {
      shown = eventOfClient(event, operations, actors, open);
    }
    events.push({at: event.at, line, ...shown, words: sentenceOf(shown)});
  }
  return {actors: actors.names, events};
}
