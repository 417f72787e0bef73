// A brand's own keys in this browser. Each is derived from the 16 bytes of its backup code (docs/protect/own-key.md).
import { derive, utf8 } from '/m/keys.js';
import { change, read, write } from '/m/store.js';
import { getPublicKeyAsync, signAsync } from '/static/noble-ed25519.js';
import { b64 } from '/static/verifier.js';

const nameOf = brand => `own-key/${brand}`;

export async function keyOf(brand, secret) {
  const seed = await derive(secret, nameOf(brand));
  return { publicKey: b64(await getPublicKeyAsync(seed)), sign: async text => b64(await signAsync(utf8(text), seed)) };
}

/** The secrets by their public keys. Earlier keys stay, because a change may be declined, or undone by a restore of the server. */
export const storedSecrets = brand => read(nameOf(brand), {});
export const store = (brand, publicKey, secret) => change(nameOf(brand), {}, secrets => ({ ...secrets, [publicKey]: secret }));
export const forget = brand => write(nameOf(brand), {});
