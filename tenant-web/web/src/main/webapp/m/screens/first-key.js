/* A phone makes its secret without asking. A person who has one already can bring it back first. */
import { storageLasts } from '../browser.js';
import { addPasskey, canBeRestored, create, hasPasskeys, keeper, unlock } from '../keeper.js';
import { answer, aside, button, fold, say, text } from '../ui.js';
import { waysBack } from './restore.js';
import { sheet } from './sheet.js';

/**
 * Runs what gives the phone's secret a right to an item. A browser that may forget the secret must first get a passkey or a sheet.
 *
 * @param next gets the secret
 */
export async function withOwnSecret(screen, next) {
  const secret = await ((await keeper()) ? unlock() : create());
  if (canBeRestored(await keeper()) || (await storageLasts())) return next(secret);
  const onward = () => next(secret);
  const bySheet = () => sheet(screen, secret, onward, 'keep.first.text');
  if (!(await hasPasskeys())) return bySheet();
  return screen.show(
    answer('blue', say('keep.first'), text('keep.first.text')),
    button('key.add-passkey', () => addPasskey().then(onward)),
    button('sheet.make', bySheet, '.plain'),
  );
}

/** For the screen before a first secret is made, so that a person's items stay under one key. */
export async function earlierKeyOffer(screen) {
  const restore = async () =>
    screen.show(await waysBack(screen, screen.again), aside('keep.lost.text'), button('keep.lost', screen.again, '.plain'));
  return !(await keeper()) && fold('keep.before', text('keep.before.text'), button('keep.have', restore, '.plain'));
}
