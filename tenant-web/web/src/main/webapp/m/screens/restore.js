/* The way back to an owner's key, on another phone or after the browser forgot it. */
import { hasPasskeys, restoreByPasskey, restoreBySheet } from '../keeper.js';
import { fromSheet, itemKey } from '../keys.js';
import { list, look, sync } from '../owned.js';
import { scanner } from '../scanner.js';
import { button, card, codeField, form, Refusal, text } from '../ui.js';
import { forgetKey, isKeySpent, offerJoining } from './key-move.js';

/** @param next gets the secret */
export async function waysBack(screen, next, ownsTheItem = () => false) {
  async function open(restoring) {
    try {
      const secret = await restoring();
      await sync();
      return await next(secret);
    } catch (refusal) {
      if (refusal.code !== 'OTHER_KEY') throw refusal;
      if (!(await isKeySpent())) return offerJoining(screen, refusal.secret);
      await forgetKey();
      return open(restoring);
    }
  }
  async function bySheet(typed) {
    if (!fromSheet(typed)) throw new Refusal('MISTYPED');
    await open(() => restoreBySheet(fromSheet(typed)));
  }
  return [
    (await hasPasskeys()) && button('restore.passkey', () => open(() => restoreByPasskey(ownsTheItem))),
    card(
      'restore.sheet',
      form('restore.go', data => bySheet(data.get('secret')), codeField('secret'), '.plain'),
      scanner(bySheet),
    ),
  ];
}

/** @param code of the item from which the owner comes, if any */
export async function restore(screen, code) {
  const view = code && (await look(code));
  const owns = async secret => view && (await itemKey(secret, view)).k === view.owner?.key;
  async function open(secret) {
    if (await owns(secret)) await list(secret, view);
    screen.go(code ? '#item/' + code : '#items');
  }
  screen.show(await waysBack(screen, open, owns), card('restore.neither', text('restore.neither.text')));
}
