/* "I bought this": the hidden code or the receipt, the place if no shop recorded the sale, the key. */
import { moment } from '../keys.js';
import { amend, confirmed, isMine, kept, list, look, product, warnings } from '../owned.js';
import { placeForm } from '../place.js';
import { scanner } from '../scanner.js';
import { about } from '../server.js';
import { answer, aside, button, card, codeField, day, explain, field, fold, form, h, language, link, Refusal, say, text } from '../ui.js';
import { backingNote, disputeForm } from './dispute-form.js';
import { earlierKeyOffer, withOwnSecret } from './first-key.js';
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

/** Keeps the hidden code with this entry of the history, so that it outlasts a reload and is not in the address bar. */
const keepHidden = (code, hidden) => history.replaceState({ hidden }, '', '#claim/' + code);

/** Lets the item's page give its voucher without asking for the hidden code again. If this fails, the page asks. */
const rememberForVoucher = (code, inner) =>
  fetch('/voucher/c/' + code, { method: 'POST', body: new URLSearchParams({ keep: 'yes', inner }) }).catch(console.warn);

const register = (screen, view, said) => withOwnSecret(screen, secret => send(screen, view, said, secret));

async function send(screen, view, said, secret) {
  const key = await list(secret, view);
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
  const take = ({ region, city }, data) => register(screen, view, { inner, region, city, day: data.get('day') });
  const more = [field('day', { type: 'date', value: today, min: view.firstDay, max: today }), aside('claim.public'), aside(price)];
  screen.show(above, card('claim.where', aside('claim.word-only'), await placeForm(take, more, view.country, view.openedIn)));
}

export async function claim(screen, code, receipt, hidden) {
  if (hidden) keepHidden(code, hidden);
  const known = history.state?.hidden;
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

  async function go(typed, above) {
    const inner = hiddenOrRefuse(typed);
    await about(code, 'claims/checks', { inner });
    if (owned) return askTheBrand(screen, view, inner, 'claim.second', 'ALREADY_OWNED');
    if (!above) {
      keepHidden(code, inner);
      await rememberForVoucher(code, inner);
    }
    return confirmPurchase(screen, view, inner, above);
  }

  // the browser that has opened the item comes with its hidden code, and the item's page has warned any other
  const doubted = known ? ['MISMATCH', 'REPEATED'] : ['OPENED', 'MISMATCH', 'REPEATED'];
  const doubt = doubted.includes(view.state) && answer('amber', view.headline, h('p', view.advice));
  let wrongCap;
  if (known) {
    try {
      return await go(known, [warnings(view), doubt, await earlierKeyOffer(screen)]);
    } catch (refusal) {
      if (!['HIDDEN_CODE', 'MISTYPED'].includes(refusal.code)) throw refusal;
      keepHidden(code, undefined);
      wrongCap = answer('red', explain(refusal), reportLink(view));
    }
  }
  screen.show(
    wrongCap,
    warnings(view),
    doubt,
    card(
      'claim.scratch',
      product(view),
      owned && text('claim.owned'),
      form('claim.go', data => go(data.get('inner')), codeField('inner')),
    ),
    fold(
      'claim.scan',
      scanner(read => go(read)),
    ),
    fold('claim.scratched', text('claim.scratched.text'), reportLink(view)),
    await earlierKeyOffer(screen),
  );
}
