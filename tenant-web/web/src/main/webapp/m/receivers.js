/* The choice of a shipment's receiver. Among many, it is found by name or number, also without a network. */
import { choice, field, h, say } from './ui.js';

const SHOWN_MAX = 8;
const fold = text =>
  text
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[^a-z0-9\u00df-\u02ff\u0370-\u1fff\u3040-\ud7ff]/g, '');
const options = receivers =>
  choice(
    'to',
    receivers.map(one => [one.party, one.name, one.number]),
  );

export function receiverChoice(receivers) {
  if (receivers.length <= SHOWN_MAX) return options(receivers);
  const all = receivers.map(one => ({ ...one, whole: [fold(one.name), fold(one.number ?? '')] })),
    search = field('receiver', { type: 'search', required: false, oninput: show }),
    found = h('div', { onchange: check });
  function check() {
    search.control.setCustomValidity(found.querySelector(':checked') ? '' : say('field.receiver'));
  }
  function show() {
    const typed = search.control.value,
      words = typed.split(/\s+/).map(fold).filter(Boolean),
      whole = fold(typed),
      fitting = words.length ? all.filter(one => words.every(word => one.whole.some(text => text.includes(word)))) : [],
      exact = fitting.filter(one => one.whole.includes(whole)),
      shown = [...new Set([...exact, ...fitting])].slice(0, SHOWN_MAX);
    found.textContent = '';
    if (shown.length) found.append(options(shown));
    // the first of several would be a guess
    if (shown.length > 1 && exact.length !== 1) found.querySelector('input').checked = false;
    check();
  }
  check();
  return [search, found];
}
