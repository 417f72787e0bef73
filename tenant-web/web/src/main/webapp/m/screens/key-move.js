/* Moves items to the phone's key: from a key that somebody has seen, or from that of another browser. */
import { amendKeeper, beginJoining, canBeRestored, keeper, unlock } from '../keeper.js';
import { acceptance, itemKey, newSecret } from '../keys.js';
import { forShelf } from '../open-matters.js';
import { allItems, amend, confirmed, flag, invite, isMine, kept as listed, list, look, owning, sync } from '../owned.js';
import { endPush } from '../push.js';
import { about, expecting } from '../server.js';
import { readShelf, removeShelf, shelfOf } from '../shelf.js';
import { read, write } from '../store.js';
import { answer, button, link, Refusal, say, text } from '../ui.js';
import { sheet } from './sheet.js';

const MOVE_MILLIS_MAX = 5 * 60000;

/** Hands an item from the former key to the new one. A report of theft rests meanwhile, because the server hands no such item on. */
async function move(view, secret) {
  const { code } = view,
    next = await list(secret, view),
    terms = { seed: newSecret(), notAfter: view.now + MOVE_MILLIS_MAX, present: true };
  if (view.owner.stolen) await amend(code, { reportAgain: true }).then(() => flag(code, 'found', secret));
  const open = async () => invite(await owning(code, secret), terms);
  const invitation = (await open().catch(expecting('PRESENT_OPEN'))) || (await flag(code, 'withdraw', secret).then(open));
  await confirmed(code, await about(code, 'offers/acceptances', await acceptance(await look(code), invitation, terms.notAfter, next)));
}

/** Lists what the other key owns now. Its own list stays, because it may have open matters. */
async function listItemsOf(other) {
  const { items = {} } = await readShelf(await shelfOf(other));
  for (const code of Object.keys(items)) {
    const view = await look(code);
    if (view.owner?.key === (await itemKey(other, view)).k) await list(other, view);
  }
}

export async function moveAll(screen) {
  const { former, joining } = await keeper();
  const secret = await unlock();
  if (joining) await listItemsOf(former);
  for (const { code } of await allItems()) {
    const view = await look(code);
    if (view.owner?.key === (await itemKey(former, view)).k) await move(view, secret);
    if ((await listed(code)).reportAgain)
      await flag(code, 'stolen', secret)
        .catch(expecting('NOTHING_TO_DO'))
        .then(() => amend(code, { reportAgain: false }));
  }
  if (!joining) await removeShelf(await shelfOf(former));
  await amendKeeper({ former: undefined, joining: undefined });
  screen.show(answer('green', say(joining ? 'join.done' : 'renew.done'), text('renew.messages')), link('items', '#items'));
}

/** Asks first, because the other sheet then opens no item any more. The phone's key must be safe before it gets them. */
export function offerJoining(screen, other) {
  const join = () => beginJoining(other).then(() => moveAll(screen));
  const safely = async () => (canBeRestored(await keeper()) ? join() : sheet(screen, await unlock(), join, 'join.sheet'));
  screen.show(answer('blue', say('join'), text('join.text')), button('join.go', safely), link('items', '#items', '.plain'));
}

/** Whether the phone's key owns nothing and waits for nothing, so that another can take its place. */
export async function isKeySpent() {
  await sync();
  if (await read('unshelved')) throw new Refusal('UNAVAILABLE');
  for (const { code } of await allItems()) await look(code);
  const isOpen = item => Object.values(forShelf(item) ?? {}).some(([, matter]) => matter);
  return !(await keeper()).former && !(await allItems()).some(item => isMine(item) || item.view.waiting || isOpen(item));
}

export async function forgetKey() {
  await endPush();
  for (const name of ['keeper', 'items', 'checked', 'city', 'unshelved', 'push']) await write(name, undefined);
}
