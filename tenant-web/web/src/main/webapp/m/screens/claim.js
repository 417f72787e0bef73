/* "I bought this": the hidden code or the receipt, the place if no shop recorded the sale, the key. */
import { moment } from '../keys.js';
import { amend, confirmed, isMine, kept, list, look, product, warnings } from '../owned.js';
import { placeForm } from '../place.js';
import { scanner } from '../scanner.js';
import { about } from '../server.js';
import { answer, aside, button, card, codeField, day, field, fold, form, h, language, link, Refusal, say, text } from '../ui.js';
import { backingNote, disputeForm } from './dispute-form.js';
import { earlierKeyOffer, ownSecret } from './first-key.js';
import { hiddenOrRefuse } from './hidden-code.js';
import { sheetOffer } from './sheet.js';

export const waiting = screen => screen.show(answer('blue', say('waiting')), link('items', '#items', '.plain'));

/** Says "yours" only if the record has this phone's key. */
export async function yours(screen, view) {
  if (!isMine(await kept(view.code), view)) throw new Refusal('ALREADY_OWNED');
  screen.show(
    warnings(view),
    answer(
      'green',
      say('yours'),
      text('yours.text', view.owner.certificate, day(view.owner.since)),
      backingNote(view),
      link('yours.see', '#item/' + view.code),
    ),
    await sheetOffer(screen),
    link('messages.choose', '#messages/' + view.code, '.plain'),
  );
}

/** After these refusals only the brand can let the buyer register. */
const FOR_THE_BRAND = ['CONTRADICTS_RECORD', 'CODE_KNOWN', 'RECEIPT_NEEDED'];

const reportLink = view => link('report', `/report/c/${view.code}?lang=${language}`, '.plain');

function askTheBrand(screen, view, inner, headline, reason) {
  screen.show(answer('amber', say(headline), text('refused.' + reason)), disputeForm(screen, view, inner), reportLink(view));
}

async function register(screen, view, said) {
  const key = await list(await ownSecret(), view);
  const sig = await key.sign('claim', { ...moment(view), k: key.k });
  try {
    const accepted = await about(view.code, 'claims', { ...said, k: key.k, sig });
    waiting(screen);
    await amend(view.code, { disputing: false });
    await yours(screen, await confirmed(view.code, accepted));
  } catch (refusal) {
    if (FOR_THE_BRAND.includes(refusal.code)) return askTheBrand(screen, view, said.inner, 'claim.not-registered', refusal.code);
    if (refusal.code !== 'RECEIPT_ENDED') throw refusal;
    screen.show(answer('amber', say('claim.not-registered'), text('refused.RECEIPT_ENDED')), link('claim', '#claim/' + view.code));
  }
}

/** @param inner the hidden code, a receipt code, or "" for a key that the brand has accepted */
export async function confirmPurchase(screen, view, inner, above) {
  const price = view.returnable ? 'claim.price-returnable' : 'claim.price';
  if (view.sold)
    return screen.show(
      above,
      card(
        '',
        product(view),
        text(price),
        button('next', () => register(screen, view, { inner })),
      ),
    );
  const today = new Date(view.now).toLocaleDateString('sv');
  const send = ({ region, city }, data) => register(screen, view, { inner, region, city, day: data.get('day') });
  const more = [field('day', { type: 'date', value: today, min: view.firstDay, max: today }), aside('claim.public'), aside(price)];
  screen.show(above, card('claim.where', aside('claim.word-only'), await placeForm(send, more, view.country)));
}

export async function claim(screen, code, receipt) {
  const view = await look(code);
  const one = await kept(code);
  if (isMine(one)) return yours(screen, view);
  if (one?.disputing && !receipt) return location.replace('#dispute/' + code);
  if (view.state === 'NOT_RELEASED') return askTheBrand(screen, view, '', 'claim.not-registered', 'NOT_FOR_SALE');
  const owned = view.notClaimable === 'ALREADY_OWNED';
  if (view.notClaimable && !owned) throw new Refusal(view.notClaimable);
  if (receipt && view.sold && !owned) {
    return confirmPurchase(screen, view, receipt, [
      view.state === 'RECALLED' && warnings(view),
      answer('blue', say('claim.receipt')),
      await earlierKeyOffer(screen),
    ]);
  }

  async function go(typed) {
    const inner = hiddenOrRefuse(typed);
    await about(code, 'claims/checks', { inner });
    return owned ? askTheBrand(screen, view, inner, 'claim.second', 'ALREADY_OWNED') : confirmPurchase(screen, view, inner);
  }

  const doubt = ['OPENED', 'MISMATCH', 'REPEATED'].includes(view.state) && answer('amber', view.headline, h('p', view.advice));
  screen.show(
    warnings(view),
    doubt,
    card(
      'claim.scratch',
      product(view),
      owned && text('claim.owned'),
      form('claim.go', data => go(data.get('inner')), codeField('inner')),
    ),
    fold('claim.scan', scanner(go)),
    fold('claim.scratched', text('claim.scratched.text'), reportLink(view)),
    await earlierKeyOffer(screen),
  );
}
