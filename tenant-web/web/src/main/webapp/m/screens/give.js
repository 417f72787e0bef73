/* Sell or give items on. An invitation is {seed, notAfter, present, sequences: by code}; each of its items keeps it. */
import {isInApp} from '../browser.js';
import {unlock} from '../keeper.js';
import {inviteKey, newSecret, offer, pairNumber} from '../keys.js';
import {allItems, amend, confirmed, flag, invite, isMine, kept, look, owning, product, purchaseErasure, signed, sync, warnings} from '../owned.js';
import {about, expecting, unreachable} from '../server.js';
import {answer, aside, button, card, chip, choice, fold, form, h, link, minute, pause, Refusal, say, sendable, square, text, worded} from '../ui.js';
import {waiting} from './claim.js';
import {beforeHandOver} from './sheet.js';

export const ITEMS_MAX = 20;
const OPEN_MINUTES = {together: 10, sent: 14 * 1440, present: 90 * 1440}, LOOK_MILLIS = 1000, LOOK_MILLIS_MAX = 10000;

/** Only its length tells the taker's phone that an invitation was sent. */
export const isByPost = ({open, view}) => !open.present && open.notAfter - view.now > OPEN_MINUTES.together * 60000;

/** Each item with its side of the invitation; `open` is missing where that has ended. */
export const offers = (seed, codes) => Promise.all(codes.map(async code => {
  const before = await look(code), key = await inviteKey(seed, before);
  const open = await about(code, 'offers/readings', {invite: key.k}).catch(expecting('OFFER_ENDED'));
  return {key, open, view: open ? before : await look(code)};
}));

/** Shows the screen anew when an offer has changed; asks less often the longer nothing happens. */
export async function watch(screen, seed, all) {
  const stamp = some => JSON.stringify(some.map(one => one.open));
  for (let millis = LOOK_MILLIS; screen.isShown(); millis = Math.min(millis * 1.01, LOOK_MILLIS_MAX)) {
    await pause(millis);
    const now = !document.hidden && await offers(seed, all.map(one => one.view.code)).catch(unreachable);
    if (now && stamp(now) !== stamp(all)) await screen.again();
  }
}

export const sameNumber = async (seed, all) =>
  [h('h2', say('give.same')), h('p.same.code', {'data-testid': 'pair'}, await pairNumber(seed, all.map(one => one.open.taker)))];

async function make(codes, how) {
  if (!codes.length || codes.length > ITEMS_MAX) throw new Refusal('COLLECTION', {value: ITEMS_MAX});
  const secret = await unlock(), owned = await Promise.all(codes.map(code => owning(code, secret)));
  const invitation = {seed: newSecret(), notAfter: owned[0].view.now + OPEN_MINUTES[how] * 60000, present: how === 'present',
    sequences: Object.fromEntries(owned.map(({view}) => [view.code, view.sequence]))};
  for (const one of owned) {
    await invite(one, invitation);
    await amend(one.view.code, {invitation});
  }
}

async function choose(screen, view) {
  const others = (await allItems()).filter(one => one.code !== view.code && isMine(one) && !one.view.owner.stolen).map(one => one.view);
  screen.show(warnings(view), card('', product(view), form('give.make', async data => {
    const codes = others.length ? data.getAll('items') : [view.code];
    await make(codes, data.get('how'));
    screen.go('#give/' + codes[0]);
  }, [worded('how', Object.keys(OPEN_MINUTES)), others.length && choice('items', [view, ...others].map(one => [one.code, one.product, one.code]), 'checkbox')])),
  aside('give.last-word'), fold('give.elsewhere', button('give.withdraw', () => flag(view.code, 'withdraw').then(() => screen.go('#item/' + view.code)), '.plain')));
}

async function handOver(screen, all, notAfter) {
  const secret = await unlock(), accepted = [];
  for (const {view, key: invitation, open} of all) {
    const {key} = await owning(view.code, secret), sig = await key.sign('offer', offer(view, invitation, notAfter));
    accepted.push([view.code, await about(view.code, 'transfers', {invite: invitation.k, k: open.taker, sig})]);
  }
  waiting(screen);
  for (const one of accepted) await confirmed(...one);
  screen.again();
}

async function cancel(screen, all, present) {
  const secret = await unlock();
  for (const {view: {code}} of all) {
    await (present ? flag(code, 'withdraw', secret) : signed(code, 'offers/cancellations', 'cancel', '', secret));
    await amend(code, {invitation: undefined});
  }
  screen.again();
}

export async function give(screen, code) {
  // the invitation may come from another phone
  await sync();
  const {seed, notAfter, present, sequences = {}} = (await kept(code))?.invitation || {};
  const all = (await offers(seed, Object.keys(sequences))).filter(one => one.open), view = await look(code);
  if (!all.length) {
    if (isMine(await kept(code), view)) return beforeHandOver(screen, () => choose(screen, view));
    if (!seed) throw new Refusal('NOT_YOURS');
    return screen.show(answer('green', say('given'), text('given.text')), purchaseErasure(screen, code), link('items', '#items'));
  }
  const byPost = isByPost(all[0]);
  const products = all.map(one => product(one.view)), end = key => button(key, () => cancel(screen, all, present), '.plain');
  if (!present && all.every(one => one.open.taker)) {
    screen.show(h('section.card.centre', await sameNumber(seed, all), products), button('give.hand-over', () => handOver(screen, all, notAfter)), end('give.not-this'), aside(byPost ? 'give.by-post' : 'give.money'));
  } else {
    const url = `${location.origin}/m/#take/${seed}/${all.map(one => one.view.code).join('/')}`;
    screen.show(h('section.card.centre', !present && chip('blue', say('give.waiting')), h('h2', say(present ? 'give.card' : byPost ? 'give.send' : 'give.scan')),
      await square(url), products, text('until', minute(notAfter))), present && !isInApp && button('print', print), sendable(url),
    byPost && [aside('give.leave'), link('messages.choose', '#messages/' + code, '.plain')], end('give.cancel'));
  }
  await watch(screen, seed, all);
}
