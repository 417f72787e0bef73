// Puts the text that a brand's own key is asked to sign into words. Only the names beside the ids come from elsewhere.
import { jcs } from '/static/verifier.js';

const TAG = 'jitrace/v1/countersign\n';

function time(millis) {
  const date = new Date(millis);
  return isNaN(date) ? String(millis) : date.toLocaleString(document.documentElement.lang, { dateStyle: 'medium', timeStyle: 'short' });
}

function keyChange({ pub }, { say, publicKey, secrets }) {
  if (!pub) return { title: 'give-up', facts: { effect: say('give-up-how') } };
  if (pub === publicKey) return { title: 'keep', facts: { effect: say('keep-how') } };
  return { title: 'replace', facts: { 'new-key': pub, check: say(pub in secrets ? 'here' : 'foreign-key') } };
}

function entry({ t, body }, context) {
  const { say, act, names } = context;
  const named = id => (names[id] ? `${names[id]} (${id})` : id);
  const list = (values, word) => (values.includes('*') ? say('all') : values.map(word).join(', '));
  switch (t) {
    case 'issue':
      return {
        title: t,
        facts: { count: body.count.toLocaleString(document.documentElement.lang), product: named(body.product), batch: body.batch },
      };
    case 'authorise':
      return {
        title: t,
        facts: {
          partner: named(body.to),
          acts: list(body.acts, act),
          products: list(body.products, named),
          regions: list(body.regions, String),
          period: `${time(body.from)} – ${time(body.until)}`,
        },
      };
    case 'admit':
      return { title: t, facts: { partner: named(body.party) } };
    case 'own-key':
      return keyChange(body, context);
    default:
      throw new Error(`unknown entry ${t}`);
  }
}

/** Titles and the names of facts are keys of texts. Throws for a message that it cannot show in full. */
export function readMessage(message, context) {
  const content = JSON.parse(message.slice(TAG.length));
  if (TAG + jcs(content) !== message || content.brand !== context.brand) throw new Error('not a request of this brand');
  const entries = content.entries.map(one => entry(one, context));
  entries.at(-1).facts.expires = time(content.notAfter);
  return { entries, notAfter: content.notAfter, changesKey: content.entries.some(one => one.t === 'own-key') };
}
