// Keeps the parts of a page that are marked data-live up to date, also when filters or lists change the address.
// It asks for a short stamp, and fetches the page only when that has changed.
(() => {
  'use strict';
  const ASK_EVERY_MILLIS = 1000;
  const FILTER_WAIT_MILLIS = 300;
  // Asking keeps the session alive, so it ends when the person has gone.
  const UNATTENDED_MILLIS_MAX = 10 * 60 * 1000;
  const CONTROLS = 'a, button, input, select, textarea, summary, label, tr:has([data-items])';

  const app = document.querySelector('.app');
  const [newer, paused] = document.querySelector('.newer').children;
  const transport = /[?&](transport=\w+)/.exec(app.dataset.here);
  const pulse = transport ? `/console/pulse?${transport[1]}` : '/console/pulse';
  const waiting = new Map();
  let pointer = null;
  let attended = Date.now();

  ['pointermove', 'pointerdown', 'keydown', 'scroll'].forEach(kind =>
    document.addEventListener(
      kind,
      event => {
        attended = Date.now();
        if (event.pointerType) pointer = [event.clientX, event.clientY];
      },
      { passive: true },
    ),
  );
  document.documentElement.addEventListener('mouseleave', () => {
    pointer = null;
  });

  // What a click would do now; the numbers inside a link may change.
  const aimedAt = () => {
    const control = pointer && document.elementFromPoint(...pointer)?.closest(CONTROLS);
    if (!control) return '';
    const meant = control.querySelector('input') || control;
    return [meant.href, meant.name, meant.value, Math.round(control.getBoundingClientRect().top)].join(' ');
  };

  const inUse = part => part.contains(document.activeElement) || part.querySelector(':checked:not(.tools *), details[open]');

  const renew = asked => {
    waiting.forEach((fetched, name) => {
      const part = document.querySelector(`[data-live="${name}"]`);
      if (part && !same(part, fetched)) {
        if (asked ? part.querySelector('[data-filters]:focus-within') : inUse(part)) return;
        const fresh = fetched.cloneNode(true); // a list is a part of its own, also within another one
        const before = aimedAt();
        part.replaceWith(fresh);
        if (!asked && before && aimedAt() !== before) return fresh.replaceWith(part);
        document.dispatchEvent(new Event('renewed'));
      }
      waiting.delete(name);
    });
    newer.hidden = asked || waiting.size === 0;
  };
  const gist = part =>
    part.textContent +
    [...part.querySelectorAll('a, [value]:not(.tools *), th.ui-state-active > span')].map(
      one => one.getAttribute('href') ?? one.value ?? one.className,
    );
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
    if (page.querySelector('[data-reload]')) return location.replace(address);
    app.dataset.stamp = page.querySelector('.app').dataset.stamp ?? '';
    page.querySelectorAll('[data-live]').forEach(part => waiting.set(part.dataset.live, part));
    document.querySelectorAll('[data-kept]').forEach(kept => kept.replaceWith(page.querySelector('[data-kept]').cloneNode(true)));
  };

  const ask = async () => {
    paused.hidden = Date.now() - attended < UNATTENDED_MILLIS_MAX;
    try {
      if (paused.hidden && !document.hidden && (await text(pulse)) !== app.dataset.stamp) await load();
      renew(false);
    } catch {
      paused.hidden = false;
    }
    setTimeout(ask, ASK_EVERY_MILLIS);
  };
  if (app.dataset.stamp) setTimeout(ask, ASK_EVERY_MILLIS / 2);

  const renewWithFocus = () => {
    const focused = document.activeElement;
    renew(true);
    const again = !focused.isConnected && document.getElementById(focused.id);
    if (!again) return;
    again.closest('details')?.setAttribute('open', '');
    (again.matches('.ui-state-disabled') ? again.parentElement.querySelector('.ui-state-active') : again).focus();
    if (again.closest('.ui-paginator') && !document.activeElement.matches(':focus-visible')) again.closest('.list').scrollIntoView();
  };

  // The parts are busy from a change of the filters until the answer to the last change is shown.
  let changes = 0;
  let answered = 0;
  const markBusy = state => document.querySelectorAll('main [data-live]').forEach(part => Object.assign(part, { ariaBusy: state }));
  const beginChange = () => {
    markBusy('true');
    return ++changes;
  };
  const endChange = number => {
    answered = Math.max(answered, number);
    markBusy(answered < changes ? 'true' : null);
  };

  let shownQuery = location.search;
  const change = (parameters, remember) => {
    const number = beginChange();
    const address = new URL(app.dataset.here, location.href);
    Object.entries(parameters).forEach(([name, value]) =>
      value ? address.searchParams.set(name, value) : address.searchParams.delete(name),
    );
    app.dataset.here = address.pathname + address.search;
    history[remember ? 'pushState' : 'replaceState'](null, '', app.dataset.here);
    shownQuery = location.search;
    // The page itself says why it cannot be fetched, unless the user is leaving it.
    load()
      .then(renewWithFocus, () => leaving || location.assign(app.dataset.here))
      .finally(() => endChange(number));
  };
  let leaving = false;
  addEventListener('beforeunload', () => {
    leaving = true;
  });
  document.addEventListener('address', event => change(event.detail, true));
  addEventListener('popstate', () => location.search === shownQuery || location.reload());

  // data-filters names the parameter with the page number, which begins anew.
  let later = 0;
  const filter = event => {
    const form = event.target.closest('form[data-filters]');
    if (!form) return;
    event.preventDefault();
    beginChange();
    clearTimeout(later);
    const values = [...form.elements].map(field => [field.name, field.matches('[type=checkbox]:not(:checked)') ? '' : field.value]);
    later = setTimeout(
      () => change({ ...Object.fromEntries(values), [form.dataset.filters]: '' }),
      event.target.type === 'search' ? FILTER_WAIT_MILLIS : 0,
    );
  };
  document.addEventListener('input', filter);
  document.addEventListener('submit', filter);
})();
