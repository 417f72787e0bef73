// Over plain http, as in a works' own network, browsers have no crypto.subtle. Scripts load this one then: it gives them the hashes.
import {sha256, sha512} from './noble-sha2.js';

const HASHES = {'SHA-256': sha256, 'SHA-512': sha512};
crypto.subtle = {digest: async (name, data) => HASHES[name](new Uint8Array(data)).buffer};
