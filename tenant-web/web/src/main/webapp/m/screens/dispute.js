/* "I bought this new": the buyer asks the brand to decide, and the holder of a disputed registration answers. */
import { amend, isMine, kept, look, product, signed } from '../owned.js';
import { about, expecting } from '../server.js';
import { answer, aside, button, card, day, form, link, say, text } from '../ui.js';
import { confirmPurchase, yours } from './claim.js';
import { disputeForm, wordsField } from './dispute-form.js';
import { earlierKeyOffer } from './first-key.js';
import { sheetOffer } from './sheet.js';

const notice = ({ brand, dispute: { voidableFrom } }, ...more) =>
  answer(
    'red',
    say('dispute.notice', brand),
    voidableFrom ? text('dispute.notice.word', day(voidableFrom)) : text('dispute.notice.sale'),
    ...more,
  );

/** For the holder of the registration. */
export const disputeNote = view => (view.dispute ? notice(view, link('dispute.answer', '#dispute/' + view.code)) : null);

function holder(screen, view) {
  async function send(data) {
    await signed(view.code, 'disputes/answers', 'dispute', data.get('words'));
    screen.show(answer('blue', say('dispute.answered', view.brand)), link('items', '#items'));
  }
  screen.show(notice(view), card('', product(view), form('dispute.answer', send, wordsField())));
}

async function pending(screen, view, k) {
  async function erase() {
    await about(view.code, 'disputes/erasures', { k });
    screen.show(answer('green', say('dispute.erased')), link('items', '#items'));
  }
  const from = view.dispute?.voidableFrom;
  screen.show(
    answer('blue', say('dispute.OPEN', view.brand), from && text('dispute.marked', day(from)), text('dispute.look-again')),
    card('', product(view), aside('dispute.private'), button('dispute.erase', erase, '.plain')),
    await sheetOffer(screen),
  );
}

export async function dispute(screen, code) {
  const view = await look(code);
  const one = await kept(code);
  if (isMine(one)) return view.dispute ? holder(screen, view) : yours(screen, view);
  const k = one?.keys[one.keys.length - 1];
  const { stage } = (k && (await about(code, 'disputes/readings', { k }).catch(expecting('NOTHING_TO_DO')))) || {};
  await amend(code, { disputing: stage === 'OPEN' || stage === 'ACCEPTED' });
  if (stage === 'OPEN') return pending(screen, view, k);
  if (stage === 'ACCEPTED') return confirmPurchase(screen, view, '', answer('green', say('dispute.ACCEPTED', view.brand)));
  screen.show(
    stage && answer('amber', say('dispute.DECLINED', view.brand), text('dispute.DECLINED.text')),
    disputeForm(screen, view),
    await earlierKeyOffer(screen),
  );
}
