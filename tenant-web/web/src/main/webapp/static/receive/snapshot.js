// What the page knows about parts without a network: the signed snapshot (docs/spec/documents.md), and the server's answers since.
import { hex, sha, unhex, verifies } from '../verifier.js';

const HASH_DIGITS = 16;
const AGE_MILLIS_MAX = 60000;

const bytes = text => new TextEncoder().encode(text);

/** `key` is the public key that must have signed the snapshot. `onReached` is told whether the server could be reached. */
export function createSnapshot({ gate, key, server, onReached }) {
  // by code: what the server answered after the snapshot was requested, which is newer than the snapshot
  const answers = new Map();
  let current = null;
  let refreshing = false;

  async function refresh() {
    if (refreshing) return;
    refreshing = true;
    const start = performance.now();
    try {
      const content = await verifiedContent(await server.snapshot(), gate, key);
      current = { salt: content.salt, groups: groupsByHash(content.groups), since: performance.now() };
      for (const [code, answer] of answers) {
        if (answer.at < start) answers.delete(code);
      }
      performance.clearMeasures('snapshot');
      performance.measure('snapshot', { start, detail: current.groups.size });
      onReached(true);
    } catch (error) {
      // After any other error the previous snapshot is used until it expires.
      if (server.isUnreachable(error)) onReached(false);
    } finally {
      refreshing = false;
    }
  }

  /** The group { decision, reasons } that has this code, if any. */
  async function groupOf(code) {
    const hash = await sha(bytes('jitrace/v1/gate-code\n'), bytes(current.salt + code));
    return current.groups.get(hex(hash).slice(0, HASH_DIGITS));
  }

  const ageMillis = () => (current ? performance.now() - current.since : Infinity);

  return {
    refresh,
    groupOf,
    ageMillis,
    isExpired: () => ageMillis() > AGE_MILLIS_MAX,
    noteAnswer: (code, accepted) => answers.set(code, { at: performance.now(), accepted }),
    newerAnswer: code => answers.get(code),
  };
}

async function verifiedContent(signed, gate, key) {
  const message = bytes(`jitrace/v1/gate-snapshot\n${signed.content}`);
  const loadFallback = () => import('../noble-ed25519.js');
  if (signed.key !== key || !(await verifies(unhex(key), unhex(signed.signature), message, loadFallback))) {
    throw new Error('the snapshot has a wrong signature');
  }
  const content = JSON.parse(signed.content);
  if (content.gate !== gate) throw new Error('the snapshot belongs to another gate');
  return content;
}

function groupsByHash(groups) {
  const byHash = new Map();
  for (const group of groups) {
    for (let at = 0; at < group.codes.length; at += HASH_DIGITS) byHash.set(group.codes.slice(at, at + HASH_DIGITS), group);
  }
  return byHash;
}
