/* Reports the phone's position for the transports on a lorry. A browser gives positions only while the page is in sight. */
import { ask, expecting } from '../server.js';
import { addTrip, keep, removeTrip, send, SESSION, silentSince, trips } from '../trips.js';
import { aside, button, card, choice, explain, flat, form, h, minute, pause, say, text } from '../ui.js';

const ROUND_MILLIS = 2000;
const RETRY_MILLIS = 15000;
const POSITION_MILLIS_MAX = 30000;
const ID_CHARACTERS = 32;

/** Asks for the position once a minute, because a browser's watch is silent while the lorry stands. It keeps the screen on. */
function createWatcher() {
  let lock, keptAt, asking;
  const watcher = {
    running: false,
    start() {
      watcher.running = true;
      return watcher.renew();
    },
    stop() {
      watcher.running = false;
      lock?.release();
    },
    async renew() {
      if (!watcher.running || asking || document.hidden || minute(Date.now()) === keptAt) return;
      asking = true;
      navigator.geolocation.getCurrentPosition(found, failed, { enableHighAccuracy: true, timeout: POSITION_MILLIS_MAX });
      if (!lock || lock.released) lock = await navigator.wakeLock?.request('screen').catch(console.warn);
      watcher.dark = !lock;
    },
  };
  async function found({ coords }) {
    asking = watcher.blind = false;
    if (!watcher.running) return;
    keptAt = minute(Date.now());
    await keep(coords);
  }
  function failed(error) {
    asking = false;
    watcher.blind = true;
    if (error.code === error.PERMISSION_DENIED) watcher.stop();
  }
  return watcher;
}

const row = trip =>
  h(
    'li.job',
    h('b', trip.title || trip.trackingNumber || trip.id.slice(0, 8)),
    trip.ended
      ? text('drive.ended')
      : [trip.waiting.length && text('drive.waiting', trip.waiting.length), trip.fault && h('p', trip.fault)],
    trip.gap && aside('drive.gap', ...trip.gap.map(time => minute(time))),
    trip.sentAt && aside('drive.sent', minute(trip.sentAt)),
    button('remove', () => removeTrip(trip), '.plain'),
  );

/** The transports of the signed-in organisation that this phone does not report yet. */
async function chooser(screen) {
  const own = (await trips()).map(trip => trip.id);
  const open = await ask('transports?open=true', undefined, SESSION).catch(expecting('OFFLINE', 'UNAVAILABLE', 'NOT_SIGNED_IN'));
  const titles = new Map((open ?? []).filter(({ id }) => !own.includes(id)).map(({ id, title }) => [id, title]));
  const take = data => addTrip({ id: data.get('transport'), title: titles.get(data.get('transport')) }).then(screen.again);
  return titles.size && card('', form('work.add', take, choice('transport', [...titles]), '.plain'));
}

function createView(watcher) {
  const list = h('div.list', { 'aria-live': 'polite' });
  const start = button('drive.start', () => turn(watcher.start, stop));
  const stop = button('drive.stop', () => turn(watcher.stop, start), '.plain');
  const control = h('div.list');
  let shown;
  function turn(change, next) {
    change();
    control.replaceChildren(next);
    next.focus();
  }
  function draw(all, trouble) {
    const wanted = all.every(trip => trip.ended) ? null : watcher.running ? stop : start;
    if (control.firstChild !== wanted) control.replaceChildren(...flat([wanted]));
    const silent = all.map(silentSince).find(Boolean);
    const dark = watcher.running && watcher.dark;
    const stamp = JSON.stringify([all, trouble?.code, watcher.blind, silent, dark]);
    if (stamp === shown) return;
    shown = stamp;
    list.replaceChildren(
      ...flat([
        silent && h('p.quote', say('drive.stopped', minute(silent))),
        dark && h('p.quote', say('drive.dark')),
        watcher.blind && h('p.quote', say('drive.blind')),
        trouble && trouble.code !== 'OFFLINE' && h('p.quote', explain(trouble)),
        all.length ? h('ul.card.rows', all.map(row)) : text('drive.none'),
      ]),
    );
  }
  return { parts: [card('', text('drive.how'), control), list], draw };
}

export async function drive(screen, link) {
  if (link) await addTrip({ id: link.slice(0, ID_CHARACTERS), link });
  const watcher = createWatcher();
  const view = createView(watcher);
  view.draw(await trips());
  screen.show(view.parts, !link && (await chooser(screen)));
  let trouble;
  let retryAt = 0;
  try {
    for (; screen.isShown(); await pause(ROUND_MILLIS)) {
      await watcher.renew();
      if (navigator.onLine && performance.now() >= retryAt) {
        trouble = await send();
        retryAt = trouble ? performance.now() + RETRY_MILLIS : 0;
      }
      const all = await trips();
      if (all.every(trip => trip.ended)) watcher.stop();
      view.draw(all, trouble);
    }
  } finally {
    watcher.stop();
  }
}
