/* My key: how it is kept, and a new key. */
import { storageLasts } from '../browser.js';
import { addPasskey, amendKeeper, canBeRestored, hasPasskeys, hasSheet, keeper, replace, unlock } from '../keeper.js';
import { acceptance, itemKey, newSecret } from '../keys.js';
import { allItems, amend, confirmed, flag, invite, kept as listed, list, look, owning, sync } from '../owned.js';
import { endPush } from '../push.js';
import { about, expecting } from '../server.js';
import { removeShelf, shelfOf } from '../shelf.js';
import { read, write } from '../store.js';
import { answer, aside, button, card, fold, form, h, link, Refusal, say, text } from '../ui.js';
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

async function moveAll(screen) {
  const { secret, former } = await keeper();
  for (const { code } of await allItems()) {
    const view = await look(code);
    if (view.owner?.key === (await itemKey(former, view)).k) await move(view, secret);
    if ((await listed(code)).reportAgain)
      await flag(code, 'stolen', secret)
        .catch(expecting('NOTHING_TO_DO'))
        .then(() => amend(code, { reportAgain: false }));
  }
  await removeShelf(await shelfOf(former));
  await amendKeeper({ former: undefined });
  screen.show(answer('green', say('renew.done'), text('renew.messages')), link('items', '#items'));
}

async function renew(screen) {
  // an item that another phone has added must move too
  await sync();
  if (await read('unshelved')) throw new Refusal('UNAVAILABLE');
  await replace();
  await sheet(screen, await unlock(), () => moveAll(screen));
}

async function forget(screen, data) {
  if (data.has('shelf')) await removeShelf((await keeper()).shelf);
  await endPush();
  for (const name of ['keeper', 'items', 'checked', 'city', 'unshelved', 'push']) await write(name, undefined);
  screen.again();
}

export async function key(screen) {
  const kept = await keeper(),
    tick = (name, required) => h('label.pick', h('input', { type: 'checkbox', name, required }), say('forget.' + name));
  if (!kept) return screen.show(card('', text('key.none')), link('restore', '#restore'));
  screen.show(
    kept.former &&
      answer(
        'amber',
        say('renew.open'),
        button('renew.finish', () => renew(screen)),
      ),
    !canBeRestored(kept) && answer('amber', say((await storageLasts()) ? 'key.only-here' : 'key.forgettable')),
    card(
      '',
      text(kept.passkey ? 'key.passkey' : 'key.no-passkey'),
      text(hasSheet(kept) ? 'key.sheet' : 'key.no-sheet'),
      button('sheet.make', async () => sheet(screen, await unlock(), screen.again)),
      !kept.passkey && (await hasPasskeys()) && button('key.add-passkey', () => addPasskey().then(screen.again), '.plain'),
    ),
    link('restore', '#restore', '.plain'),
    fold(
      'renew',
      text('renew.text'),
      button('renew.go', () => renew(screen), '.plain'),
    ),
    fold(
      'forget',
      form('forget.go', data => forget(screen, data), [tick('sure', true), tick('shelf')], '.plain'),
    ),
    aside('key.operator'),
  );
}
