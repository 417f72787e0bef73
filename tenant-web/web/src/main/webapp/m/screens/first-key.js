/* A phone makes its secret without asking. A person who has one already can bring it back first. */
import { create, keeper, unlock } from '../keeper.js';
import { aside, button, fold, text } from '../ui.js';
import { waysBack } from './restore.js';

export const ownSecret = async () => ((await keeper()) ? unlock() : create());

/** For the screen before a first secret is made, because a phone that uses one takes no other. */
export async function earlierKeyOffer(screen) {
  const restore = async () =>
    screen.show(await waysBack(screen.again), aside('keep.lost.text'), button('keep.lost', screen.again, '.plain'));
  return !(await keeper()) && fold('keep.before', text('keep.before.text'), button('keep.have', restore, '.plain'));
}
