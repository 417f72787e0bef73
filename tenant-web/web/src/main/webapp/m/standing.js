/* How each listed item stands, and which of them need their owner. */
import { inviteKey } from './keys.js';
import { allItems, amend, isMine, look, picture, sync } from './owned.js';
import { about, expecting } from './server.js';
import { aside, chip, flat, h, minute, say } from './ui.js';

const URGENT_FIRST = ['red', 'amber', 'blue', 'green', 'grey'];

const isInvited = ({ code, invitation, view }) => invitation?.notAfter > view.now && invitation.sequences[code] === view.sequence;

/** What this phone waits for, of an item that it does not own: {key, route}. */
export function awaited({ code, keys, view, taking, recovering, disputing }) {
  if (recovering || keys.includes(view.owner?.recovery?.key)) return { key: 'state.recovering', route: '#recover/' + code };
  if (disputing) return { key: 'state.disputing', route: '#dispute/' + code };
  return taking?.notAfter > view.now && taking.sequence === view.sequence ? { key: 'state.taking', route: taking.route } : undefined;
}

/** Each [colour, key of its text], the most urgent first. */
function states(one) {
  const { view } = one;
  if (!view) return [['grey', 'state.unknown']];
  const waiting = view.waiting && ['blue', 'waiting'];
  if (!isMine(one)) return [waiting || (awaited(one) ? ['blue', awaited(one).key] : ['grey', 'state.gone'])];
  const all = [
    ['RECALLED', 'STOLEN'].includes(view.state) && ['red', 'state.' + view.state],
    view.owner.recovery && ['red', 'state.contested'],
    view.dispute && ['red', 'state.disputed'],
    view.warned && ['amber', 'state.warned'],
    waiting || (isInvited(one) && (one.takerReady === one.invitation.seed ? ['amber', 'state.ready'] : ['blue', 'state.invited'])),
  ].filter(Boolean);
  return all.length ? all : [['green', 'state.fine']];
}

export const chips = one => states(one).map(([colour, key]) => chip(colour, say(key)));
export const isTakerReady = one => states(one).some(([, key]) => key === 'state.ready');

/** A theft is no news to the owner who reported it. */
export const needsOwner = one => states(one).some(([colour, key]) => ['red', 'amber'].includes(colour) && key !== 'state.STOLEN');
const rank = one => (needsOwner(one) && !isTakerReady(one) ? -1 : URGENT_FIRST.indexOf(states(one)[0][0]));

const row = one =>
  h(
    'li',
    h(
      'a.card.item',
      { href: '#item/' + one.code, 'data-testid': 'item' },
      picture(one.view || {}),
      h(
        'span',
        one.view && [h('b', one.view.product), h('small', one.view.brand)],
        h('small.code', one.code),
        chips(one),
        one.view && h('small', say('as-of', minute(one.view.now))),
      ),
    ),
  );
export const rows = some => h('ul.list', [...some].sort((one, other) => rank(one) - rank(other)).map(row));

async function refresh(one) {
  const view = await look(one.code).catch(expecting('UNKNOWN_CODE'));
  if (!view) return true;
  if (isInvited({ ...one, view }) && !one.invitation.present) {
    const open = await about(one.code, 'offers/readings', { invite: (await inviteKey(one.invitation.seed, view)).k }).catch(
      expecting('OFFER_ENDED'),
    );
    await amend(one.code, { takerReady: open?.taker && one.invitation.seed });
  }
  return true;
}

/** Fills the box from what the phone knows, then from the server, and again whenever the app comes back to the front. */
export async function keepFilled(screen, box, content) {
  async function fill(note) {
    const next = h('div', flat([await content(await allItems()), note]));
    // an element that is replaced under a finger loses the tap
    if (next.innerHTML !== box.innerHTML) box.replaceChildren(...next.childNodes);
    box.hidden = !box.hasChildNodes();
  }
  async function update() {
    await sync();
    let fresh = true;
    for (const one of await allItems()) {
      if (!screen.isShown()) return;
      fresh = (await refresh(one).catch(expecting('OFFLINE', 'UNAVAILABLE', 'TOO_MANY'))) && fresh;
    }
    await fill(!fresh && aside('items.stale'));
  }
  document.onvisibilitychange = () => !document.hidden && screen.isShown() && update();
  await fill((await allItems()).length && aside('items.checking'));
  await update();
}
