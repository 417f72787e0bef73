/* "I bought this": the hidden code, the place if no shop recorded the sale, the key. */
import {hiddenCode, moment} from '../keys.js';
import {confirmed, isMine, kept, list, look, product, warnings} from '../owned.js';
import {placeForm} from '../place.js';
import {scanner} from '../scanner.js';
import {about} from '../server.js';
import {answer, aside, button, card, codeField, day, field, fold, form, h, link, Refusal, say, text} from '../ui.js';
import {withSecret} from './key.js';

export function hiddenOrRefuse(typed) {
  const inner = hiddenCode(typed);
  if (!inner) throw new Refusal('MISTYPED');
  return inner;
}

export const waiting = screen => screen.show(answer('blue', say('waiting')), link('items', '#items', '.plain'));

/** Says "yours" only if the record has this phone's key. */
export async function yours(screen, view) {
  if (!isMine(await kept(view.code), view)) throw new Refusal('ALREADY_OWNED');
  screen.show(warnings(view), answer('green', say('yours'), text('yours.text', view.owner.certificate, day(view.owner.since)), link('yours.see', '#item/' + view.code)));
}

export async function claim(screen, code) {
  const view = await look(code);
  if (isMine(await kept(code))) return yours(screen, view);
  const owned = view.notClaimable === 'ALREADY_OWNED', report = link('report', '/report/c/' + code, '.plain');
  if (view.notClaimable && !owned) throw new Refusal(view.notClaimable);

  const price = view.returnable ? 'claim.price-returnable' : 'claim.price';
  const register = said => withSecret(screen, async secret => {
    const key = await list(secret, view), sig = await key.sign('claim', {...moment(view), k: key.k});
    const accepted = await about(code, 'claims', {...said, k: key.k, sig});
    waiting(screen);
    await yours(screen, await confirmed(code, accepted));
  });

  async function go(typed) {
    const inner = hiddenOrRefuse(typed), today = new Date(view.now).toLocaleDateString('sv');
    await about(code, 'claims/checks', {inner});
    if (owned) return screen.show(answer('amber', say('claim.second'), text('refused.ALREADY_OWNED'), report));
    screen.show(view.sold ? card('', product(view), text(price), button('next', () => register({inner})))
      : card('claim.where', await placeForm(({region, city}, data) => register({inner, region, city, day: data.get('day')}),
        [field('day', {type: 'date', value: today, min: view.firstDay, max: today}), aside('claim.public'), aside(price)])));
  }

  const doubt = ['MISMATCH', 'REPEATED'].includes(view.state) && answer('amber', view.headline, h('p', view.advice));
  screen.show(warnings(view), doubt, card('claim.scratch', product(view), owned && text('claim.owned'), form('claim.go', data => go(data.get('inner')), codeField('inner'))),
    fold('claim.scan', scanner(go)), fold('claim.scratched', text('claim.scratched.text'), report));
}
