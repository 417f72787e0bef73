/* The form with which a buyer disputes a registration, and the note on what backs a registration. */
import { list, product } from '../owned.js';
import { about } from '../server.js';
import { card, codeField, field, form, h, say, text } from '../ui.js';
import { withOwnSecret } from './first-key.js';
import { hiddenOrRefuse } from './hidden-code.js';

const WORDS_CHARACTERS_MAX = 1000;
export const wordsField = () => field('words', { maxlength: WORDS_CHARACTERS_MAX, rows: 4 }, 'textarea');

export const backingNote = view =>
  view.owner?.backing ? h('p.small', { 'data-testid': 'backing' }, say('backing.' + view.owner.backing)) : null;

/** @param known the hidden code, if the buyer has typed it already */
export function disputeForm(screen, view, known) {
  async function send(data) {
    const inner = known || hiddenOrRefuse(data.get('inner'));
    if (!known) await about(view.code, 'claims/checks', { inner });
    await withOwnSecret(screen, async secret => {
      await about(view.code, 'disputes', { inner, k: (await list(secret, view)).k, words: data.get('words') });
      screen.go('#dispute/' + view.code);
    });
  }
  return card(
    'dispute.ask',
    product(view),
    text('dispute.ask.' + (view.owner?.backing || 'free'), view.brand),
    form('dispute.go', send, [!known && codeField('inner'), wordsField()]),
  );
}
