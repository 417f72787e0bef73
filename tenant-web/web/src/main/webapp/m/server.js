/* Requests to the server. What an owner sends goes without cookies, so a signed-in session is never tied to a key. */
import {sha} from '/static/verifier.js';
import {language, Refusal} from './ui.js';

const WORK = 'X-JiTrace-Work', ANSWER_MILLIS_MAX = 30000, HASHES_AT_ONCE = 256;

/** Finds a counter whose hash with the challenge begins with 16 zero bits. */
async function solve(challenge) {
  for (let from = Math.floor(Math.random() * 2 ** 48); ; from += HASHES_AT_ONCE) {
    const tries = Array.from({length: HASHES_AT_ONCE}, (_, i) => `${challenge}.${from + i}`);
    const found = (await Promise.all(tries.map(one => sha(new TextEncoder().encode(one))))).findIndex(hash => !hash[0] && !hash[1]);
    if (found >= 0) return tries[found];
  }
}

/** AbortSignal.timeout needs iOS 16. */
function deadline() {
  const controller = new AbortController();
  setTimeout(() => controller.abort(), ANSWER_MILLIS_MAX);
  return controller.signal;
}

/** GET, or POST with a body. Gives JSON or a Blob; throws a Refusal. */
export async function ask(path, body, {headers = {}, credentials = 'omit'} = {}) {
  const answer = await fetch('/api/v1/' + path, {
    method: body ? 'POST' : 'GET', body: body instanceof Blob ? body : body && JSON.stringify(body), credentials, signal: deadline(),
    headers: {'Content-Type': 'application/json', 'X-JiTrace': 'app', ...headers},
  }).catch(() => Promise.reject(new Refusal('OFFLINE')));
  if (answer.headers.has(WORK) && !headers[WORK]) return ask(path, body, {headers: {...headers, [WORK]: await solve(answer.headers.get(WORK))}, credentials});
  const content = await (answer.headers.get('Content-Type')?.includes('json') ? answer.json() : answer.blob()), {status} = answer;
  if (answer.ok) return content;
  throw new Refusal(status >= 500 ? 'UNAVAILABLE' : status === 429 ? 'TOO_MANY' : content.code, {status, detail: content.detail, fault: content.errors?.[0]?.code});
}

export const about = (code, what, body) => ask(`items/00000000000000/${encodeURIComponent(code)}/${what}?lang=${language}`, body);

/** For catch(): these refusals give undefined, all others go on. */
export const expecting = (...codes) => trouble => codes.includes(trouble.code) ? undefined : Promise.reject(trouble);
export const unreachable = expecting('OFFLINE', 'UNAVAILABLE');
