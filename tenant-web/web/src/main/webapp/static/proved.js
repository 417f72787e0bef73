/* The words of the proof panel: writes what the proof says, and compares the words of the page with the answer that was checked. */
const language = document.documentElement.lang;
const AS_THE_SERVER = {dateStyle: 'long', timeZone: 'UTC', calendar: 'gregory', numberingSystem: 'latn'};
const day = time => tidy(new Intl.DateTimeFormat(language, AS_THE_SERVER).format(new Date(time)));
// older browsers write a comma into Arabic dates
const tidy = text => text.replace(/،/g, '').replace(/\s+/g, ' ').trim();
const said = selector => tidy(document.querySelector(selector)?.textContent || '');
const element = (name, textContent) => Object.assign(document.createElement(name), {textContent});
/** What is written depends on these steps. */
const FOUNDATION = ['code', 'state', 'journey', 'block', 'signed', 'genesis'];
const OBSERVATIONS = ['observe', 'purchase', 'opened', 'opened-withdrawn'];

export function write(words, {steps, facts, proved}, answer) {
  if (!proved.steps || steps.some(step => FOUNDATION.includes(step.id) && step.result !== 'ok')) return;
  const box = document.getElementById('check-proved'), list = element('ol', '');
  const country = region => new Intl.DisplayNames(language, {type: 'region'}).of(region.slice(0, 2)) + (region.endsWith('-ZZZ') ? '' : ` (${region})`);
  list.append(...proved.steps.map(step => element('li',
    [words['act.' + step.act], step.day, step.city, step.region && country(step.region)].filter(Boolean).join(' · '))));
  const when = new Date(facts.time).toLocaleString(language, {dateStyle: 'long', timeStyle: 'short'});
  box.replaceChildren(element('h3', words['check.proved'].replace('%time%', when)),
    element('p', [proved.brand, words['why.status.' + proved.status]].filter(Boolean).join(' · ')), list);
  // as they are recorded, because the words for them are the server's
  if (steps.some(step => step.id === 'facts' && step.result === 'ok')) {
    box.append(...(answer.facts || []).filter(fact => !fact.address).map(fact => element('p', `${fact.name}: ${fact.value}`)));
  }
  box.hidden = false;
}

const pattern = text => tidy(text).split(/\{\d(?:[^{}]|\{[^{}]*})*}/).map(piece => piece.replace(/[^\p{L}\p{N} ]/gu, '\\$&')).join('.*');

/** Whether a sentence is one of those that the product has for these states. */
function isOf(words, states, part, sentence) {
  return Object.keys(words).some(key => states.some(state => key.startsWith(`verdict.${state}.`)) && key.endsWith(part)
    && new RegExp(`^${pattern(words[key])}$`).test(sentence));
}

/** Whether name, description and signs are those of the proved sheet, in the language that the page names. */
function isProductOf(sheet) {
  const translated = (sheet.translations || []).find(one => one.language === document.querySelector('.product').lang) || {};
  const expected = field => translated[field]?.length ? translated[field] : sheet[field] || '';
  const signs = [...document.querySelectorAll('[data-testid=signs] li')].map(sign => tidy(sign.textContent));
  return said('.product') === tidy(expected('name')) && said('[data-testid=description]') === tidy(expected('description'))
    && (!!said('[data-testid=compare-step]') || signs.join('\n') === [...expected('signs')].map(tidy).join('\n'));
}

/** Whether the page has the values and files of the answer, and no others. */
function hasFactsOf({facts = []}) {
  const rows = [...document.querySelectorAll('#item-facts dl > div')], addresses = facts.map(fact => fact.address);
  const pictures = [...document.querySelectorAll('#compare img, #compare .pictures a')]
    .map(shown => shown.getAttribute('src') ?? shown.getAttribute('href'));
  return rows.length === facts.length && rows.every((row, at) => tidy(row.textContent) === tidy(facts[at].label + facts[at].text)
    && row.querySelector('a')?.getAttribute('href') === addresses[at])
    && pictures.every(address => addresses.includes(address) || /^\/media\/\w+\/\w+\.jpg$/.test(address));
}

/** The keys of the sentences about the registration that the page must have. */
const warnings = ({owner, journey}) => (owner
  ? ['m.backing.' + owner.backing, owner.recovery && 'note.recovery', owner.disputed && 'note.disputed.' + owner.backing]
  : [journey.some(step => ['return', 'void'].includes(step.act)) && 'note.code-known']).filter(Boolean);

/** The page shows the entries of a step that a brand recorded for a dealer as one. It may leave out no sale and nobody else's entry. */
const isMeans = (step, next) => step.means && step.by === 'brand' && next?.by === 'brand' && next.time === step.time
  && ['ship', 'receive', 'pack'].includes(step.act);

export function compare(words, answer) {
  const {state} = document.querySelector('[data-state]').dataset, top = said('[data-state]');
  const stops = [...document.querySelectorAll('ol.journey li')].map(stop => tidy(stop.textContent));
  // a business step is an observation under the name that its pack or brand gave it, which must not be that of another act
  const titles = [...document.querySelectorAll('ol.journey li')].map(stop => tidy(stop.firstElementChild.textContent));
  const isBusinessStep = (step, at) => step.act === 'observe' && !Object.keys(words).some(key => key.startsWith('act.') && words[key] === titles[at]);
  const isStep = (stop, step, at) => step && stop.includes(day(step.day))
    && (isBusinessStep(step, at) || (step.act === 'observe' ? OBSERVATIONS : [step.act]).some(act => stop.startsWith(words['act.' + act]))
      || (step.by === 'brand' && ['receive', 'pack'].includes(step.act) && stop.startsWith(words['journey.back-at-brand'])));
  const steps = answer.journey.filter((step, at) => !isMeans(step, answer.journey[at + 1]));
  // several states share the words about a code's checks, and those about an opened or held item
  const doubted = answer.reasons.some(reason => reason.question === 'HISTORY' && reason.answer !== 'FITS');
  const opened = answer.reasons.some(reason => reason.id === 'status.opened');
  const held = answer.reasons.some(reason => reason.id === 'status.held');
  const states = [state, doubted && 'REPEATED', opened && 'OPENED', held && 'OPEN.held', answer.assessment !== 'WARNING' && 'CAP'].filter(Boolean);
  const fits = isOf(words, states, 'head', said('#headline'))
    && isOf(words, states, 'text', said('[data-state] .advice')) && said('.brand') === tidy(answer.brand || 'JiTrace')
    // the number of checks may have grown since the page was made
    && (state !== answer.state || (doubted && state !== 'SOLD') || top.includes(tidy(answer.headline)))
    && (state !== 'SOLD' || !answer.sale || top.includes(day(answer.sale.date)))
    && warnings(answer).every(key => new RegExp(pattern(words[key])).test(top))
    && stops.every((stop, at) => isStep(stop, steps[at], at)) && hasFactsOf(answer);
  // the proof has only the newest sheet, and the page shows the one that the item was released with
  const otherProduct = !!answer.proof?.sheet && !isProductOf(JSON.parse(answer.proof.sheet));
  if (!fits || (otherProduct && !answer.productAsReleased)) return {id: 'words', result: 'no'};
  return {id: 'words', result: otherProduct || stops.length < steps.length ? 'none' : 'ok'};
}
