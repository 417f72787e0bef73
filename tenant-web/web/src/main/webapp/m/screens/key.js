/* My key: how it is kept, and a new key. */
import { storageLasts } from '../browser.js';
import { addPasskey, canBeRestored, hasPasskeys, hasSheet, keeper, replace, unlock } from '../keeper.js';
import { sync } from '../owned.js';
import { removeShelf } from '../shelf.js';
import { read } from '../store.js';
import { answer, aside, button, card, fold, form, h, link, Refusal, say, text } from '../ui.js';
import { forgetKey, moveAll } from './key-move.js';
import { sheet } from './sheet.js';

async function renew(screen) {
  // an item that another phone has added must move too
  await sync();
  if (await read('unshelved')) throw new Refusal('UNAVAILABLE');
  await replace();
  await sheet(screen, await unlock(), () => moveAll(screen));
}

async function forget(screen, data) {
  if (data.has('shelf')) await removeShelf((await keeper()).shelf);
  await forgetKey();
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
        button('renew.finish', () => (kept.joining ? moveAll(screen) : renew(screen))),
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
