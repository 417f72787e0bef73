// Keeps the parts of a page that are marked data-live up to date, and applies filters while they are typed.
// It asks for a short stamp, and fetches the page only when that has changed.
(() => {
  'use strict';
  const ASK_EVERY_MILLIS = 1000;
  const FILTER_WAIT_MILLIS = 300;
  // Asking keeps the session alive, so it ends when the person has gone.
  const UNATTENDED_MILLIS_MAX = 10 * 60 * 1000;
  const CONTROLS = 'a, button, input, select, textarea, summary, label, tr:has([data-items])';

  const app = document.querySelector('.app');
  if (!app.dataset.stamp) return;
  const [newer, paused] = document.querySelector('.newer').children;
  const transport = /[?&](transport=\w+)/.exec(app.dataset.here);
  const pulse = transport ? `/console/pulse?${transport[1]}` : '/console/pulse';
  const waiting = new Map();
  let pointer = null;
  let attended = Date.now();

  ['pointermove', 'pointerdown', 'keydown', 'scroll'].forEach(kind => document.addEventListener(kind, event => {
    attended = Date.now();
    if (event.pointerType) pointer = [event.clientX, event.clientY];
  }, { passive: true }));
  document.documentElement.addEventListener('mouseleave', () => { pointer = null; });

  // What a click would do now; the numbers inside a link may change.
  const aimedAt = () => {
    const control = pointer && document.elementFromPoint(...pointer)?.closest(CONTROLS);
    if (!control) return '';
    const meant = control.querySelector('input') || control;
    return [meant.href, meant.name, meant.value, Math.round(control.getBoundingClientRect().top)].join(' ');
  };

  const inUse = part => part.contains(document.activeElement) || part.querySelector(':checked, details[open]');

  const renew = asked => {
    waiting.forEach((fresh, name) => {
      const part = document.querySelector(`[data-live="${name}"]`);
      if (part && !same(part, fresh)) {
        if (!asked && inUse(part)) return;
        const before = aimedAt();
        part.replaceWith(fresh);
        if (!asked && before && aimedAt() !== before) return fresh.replaceWith(part);
        document.dispatchEvent(new Event('renewed'));
      }
      waiting.delete(name);
    });
    newer.hidden = waiting.size === 0;
  };
  const gist = part => part.textContent + [...part.querySelectorAll('a, [value]')].map(one => one.getAttribute('href') || one.value);
  const same = (part, fresh) => gist(part) === gist(fresh);
  newer.addEventListener('click', () => renew(true));

  const text = async address => {
    const answer = await fetch(address, { headers: { 'X-JiTrace-Renewal': '1' }, redirect: 'manual' });
    if (!answer.ok) throw new Error(`${address} answers ${answer.status}`);
    return answer.text();
  };

  const load = async () => {
    const address = app.dataset.here;
    const page = new DOMParser().parseFromString(await text(address), 'text/html');
    if (address !== app.dataset.here) return; // the filters have changed meanwhile
    app.dataset.stamp = page.querySelector('.app').dataset.stamp;
    page.querySelectorAll('[data-live]').forEach(part => waiting.set(part.dataset.live, part));
    document.querySelectorAll('[data-kept]').forEach(kept => kept.replaceWith(page.querySelector('[data-kept]').cloneNode(true)));
  };

  const ask = async () => {
    paused.hidden = Date.now() - attended < UNATTENDED_MILLIS_MAX;
    try {
      if (paused.hidden && !document.hidden && await text(pulse) !== app.dataset.stamp) await load();
      renew(false);
    } catch (unanswered) {
      paused.hidden = false;
    }
    setTimeout(ask, ASK_EVERY_MILLIS);
  };
  setTimeout(ask, ASK_EVERY_MILLIS / 2);

  const filters = document.querySelector('form[data-filters]');
  let later = 0;
  filters?.addEventListener('input', event => {
    clearTimeout(later);
    later = setTimeout(() => {
      app.dataset.here = `${filters.action}?${new URLSearchParams([...new FormData(filters)].filter(([, value]) => value))}`;
      history.replaceState(null, '', app.dataset.here);
      load().then(() => renew(true), () => filters.submit());
    }, event.target.type === 'search' ? FILTER_WAIT_MILLIS : 0);
  });
})();
