/* My key: how it is kept, the recovery sheet, the way back on another phone, and a new key. */
import {addPasskey, amendKeeper, create, hasPasskeys, keeper, replace, restoreByPasskey, restoreBySheet, unlock} from '../keeper.js';
import {acceptance, fromSheet, itemKey, newSecret, toSheet} from '../keys.js';
import {allItems, amend, confirmed, flag, invite, kept as listed, list, look, owning, sync} from '../owned.js';
import {scanner} from '../scanner.js';
import {about, expecting} from '../server.js';
import {removeShelf, shelfOf} from '../shelf.js';
import {read, write} from '../store.js';
import {answer, aside, button, card, codeField, fold, form, h, link, Refusal, save, say, square, text, worded} from '../ui.js';

const MOVE_MILLIS_MAX = 5 * 60000;

async function sheet(screen, secret, next) {
  const groups = toSheet(secret).match(/.{1,5}/g), how = say('sheet.how', location.origin + '/m/');
  const file = () => save('jitrace-recovery-sheet.txt', new Blob(['\ufeff', [say('sheet'), say('sheet.warning'), groups.join(' '), how].join('\n\n')], {type: 'text/plain'}));
  screen.show(card('sheet', h('p', h('b', say('sheet.warning'))), await square(toSheet(secret)),
    h('ol.key.code', {'data-testid': 'sheet'}, groups.map(group => h('li', group))), h('p', how)),
  h('div.two', button('print', print, '.plain'), button('sheet.save', file, '.plain')), button('sheet.done', () => amendKeeper({sheet: true}).then(next)));
}

/** Goes on with the phone's secret; the first time, the person chooses how to keep it. */
export async function withSecret(screen, next, ways = ['sheet', 'none']) {
  if (await keeper()) return next(await unlock());
  screen.show(card('keep', text('keep.text'), form('keep.go', async data => {
    const secret = await keeper() ? await unlock() : await create(data.get('keep') === 'passkey');
    await (data.get('keep') === 'sheet' ? sheet(screen, secret, () => next(secret)) : next(secret));
  }, worded('keep', await hasPasskeys() ? ['passkey', ...ways] : ways))), link('keep.have', '#restore', '.plain'));
}

/** Hands an item from the former key to the new one. A report of theft rests meanwhile, because the server hands no such item on. */
async function move(view, secret) {
  const {code} = view, next = await list(secret, view), terms = {seed: newSecret(), notAfter: view.now + MOVE_MILLIS_MAX, present: true};
  if (view.owner.stolen) await amend(code, {reportAgain: true}).then(() => flag(code, 'found', secret));
  const open = async () => invite(await owning(code, secret), terms);
  const invitation = await open().catch(expecting('PRESENT_OPEN')) || await flag(code, 'withdraw', secret).then(open);
  await confirmed(code, await about(code, 'offers/acceptances', await acceptance(await look(code), invitation, terms.notAfter, next)));
}

async function moveAll(screen) {
  const {secret, former} = await keeper();
  for (const {code} of await allItems()) {
    const view = await look(code);
    if (view.owner?.key === (await itemKey(former, view)).k) await move(view, secret);
    if ((await listed(code)).reportAgain) await flag(code, 'stolen', secret).catch(expecting('NOTHING_TO_DO')).then(() => amend(code, {reportAgain: false}));
  }
  await removeShelf(await shelfOf(former));
  await amendKeeper({former: undefined});
  screen.show(answer('green', say('renew.done')), link('items', '#items'));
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
  for (const name of ['keeper', 'items', 'checked', 'city', 'unshelved']) await write(name, undefined);
  screen.again();
}

export async function key(screen) {
  const kept = await keeper(), tick = (name, required) => h('label.pick', h('input', {type: 'checkbox', name, required}), say('forget.' + name));
  if (!kept) return screen.show(card('', text('key.none')), link('restore', '#restore'));
  const safe = kept.passkey || kept.sheet;
  screen.show(kept.former && answer('amber', say('renew.open'), button('renew.finish', () => renew(screen))),
    !safe && answer('amber', say(await navigator.storage?.persisted?.() ? 'key.only-here' : 'key.forgettable')),
    card('', text(kept.passkey ? 'key.passkey' : 'key.no-passkey'), text(kept.sheet ? 'key.sheet' : 'key.no-sheet'),
      button('sheet.make', async () => sheet(screen, await unlock(), screen.again)),
      !kept.passkey && await hasPasskeys() && button('key.add-passkey', () => addPasskey().then(screen.again), '.plain')),
    link('restore', '#restore', '.plain'), fold('renew', text('renew.text'), button('renew.go', () => renew(screen), '.plain')),
    fold('forget', form('forget.go', data => forget(screen, data), [tick('sure', true), tick('shelf')], '.plain')), aside('key.operator'));
}

export async function restore(screen) {
  const done = () => sync().then(() => screen.go('#items'));
  const bySheet = async typed => fromSheet(typed) ? restoreBySheet(fromSheet(typed)).then(done) : Promise.reject(new Refusal('MISTYPED'));
  screen.show(await hasPasskeys() && button('restore.passkey', () => restoreByPasskey().then(done)),
    card('restore.sheet', form('restore.go', data => bySheet(data.get('secret')), codeField('secret'), '.plain'), scanner(bySheet)),
    card('restore.neither', text('restore.neither.text')));
}
