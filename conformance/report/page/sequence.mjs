// A trace as a sequence diagram that can be stepped through. It is a list, so that a screen reader
// reads the same events in the same order.

import {countOf, h, withoutRuns} from './dom.mjs';
import {diagramOf, formatTime} from './trace.mjs';

const percent = (part) => `${part * 100}%`;

// Where an event stands among the actors' lines: its text begins at one of them.
function placeOf(event, count) {
  const left = (Math.min(event.from, event.to) + 0.5) / count;
  const right = (Math.max(event.from, event.to) + 0.5) / count;
  return {'--left': percent(left), '--right': percent(1 - right)};
}

function shapeOf(event) {
  if (event.from === event.to) return 'dot';
  return event.from < event.to ? 'arrow right' : 'arrow left';
}

function row(event, before, count, choose) {
  const passed = event.at - (before?.at ?? 0n);
  return h('li', {class: `event ${event.kind}`, onclick: choose},
    passed > 0n && h('p', {class: 'gap'}, `${formatTime(passed)} later`),
    h('span', {class: 'time'}, (passed > 0n || !before) && formatTime(event.at)),
    h('span', {class: 'lanes', ...placeOf(event, count)},
      h('span', {class: 'said'}, h('strong', {}, event.label), event.rest && ` ${withoutRuns(event.rest)}`),
      h('span', {class: shapeOf(event), 'aria-hidden': 'true'})));
}

// `name` says what the trace shows, for screen readers.
export function sequence(lines, planText, operations, name) {
  const {actors, events} = diagramOf(lines, planText, operations);
  let current = -1;  // none yet
  const rows = events.map((event, i) => row(event, events[i - 1], actors.length, () => go(i)));
  const said = h('p', {class: 'step-said', role: 'status'}, `${countOf(events.length, 'event')}. Step through them with the arrow keys.`);
  const slider = h('input', {type: 'range', min: 0, max: events.length, value: 0,
    'aria-label': 'Event', oninput: () => go(Number(slider.value) - 1)});
  const button = (label, sign, move) =>
    h('button', {type: 'button', class: 'quiet', 'aria-label': label, title: label, onclick: move}, sign);

  function go(next) {
    rows[current]?.removeAttribute('aria-current');
    current = Math.max(-1, Math.min(next, events.length - 1));
    rows.forEach((one, i) => one.classList.toggle('later', current >= 0 && i > current));
    slider.value = current + 1;
    const event = events[current];
    slider.setAttribute('aria-valuetext', event ? event.words : 'none');
    said.textContent = event
      ? `${current + 1} of ${events.length}, at ${formatTime(event.at)}: ${withoutRuns(event.words)}`
      : `${countOf(events.length, 'event')}.`;
    if (!event) return;
    rows[current].setAttribute('aria-current', 'step');
    rows[current].scrollIntoView({block: 'nearest'});
  }

  function onkeydown(pressed) {
    const moves = {ArrowRight: current + 1, ArrowLeft: current - 1, Home: 0, End: events.length - 1};
    if (!(pressed.key in moves)) return;
    pressed.preventDefault();
    go(moves[pressed.key]);
  }

  return h('section', {class: 'sequence', 'aria-label': name, onkeydown, '--lanes': actors.length},
    h('div', {class: 'steps'},
      button('Step back', '◀', () => go(current - 1)), slider,
      button('Step forwards', '▶', () => go(current + 1))),
    said,
    h('div', {class: 'actors', 'aria-hidden': 'true'}, actors.map((actor) => h('span', {}, actor))),
    h('ol', {class: 'events', tabindex: 0, 'aria-label': 'Events'}, rows));
}
