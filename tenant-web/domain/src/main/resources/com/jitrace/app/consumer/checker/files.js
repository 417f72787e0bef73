/* The files below an address, in a folder or in a ZIP, read as streams. Paths begin with a slash. */
/* global Buffer */
import { demand } from './details.js';

const fs = await import('node:fs');
const { pipeline } = await import('node:stream');
const { createInflateRaw } = await import('node:zlib');

const ANSWER_MILLIS_MAX = 30000;
const FILE_BYTES_MAX = 64 << 20;
const BUSY_TRIES_MAX = 30;
const BUSY_PAUSE_MILLIS = 2000;

export const [NOT_PROVED, WRONG_ARGUMENTS, UNREADABLE] = [1, 2, 3];
export const ending = (exitCode, message) => Object.assign(Error(message), { exitCode });
export const isAddress = place => /^https?:\/\//.test(place);

/** @param open gives the pieces of a file, or nothing if there is none */
function fileSet(place, open, names) {
  const there = (path, found) => found || Promise.reject(ending(UNREADABLE, `${place}${path} is not there`));
  const pieces = async path => there(path, await open(path));
  const read = async path => there(path, await find(path));
  const json = async path => JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(await read(path)));

  async function find(path) {
    const stream = await open(path);
    if (!stream) return undefined;
    const all = [];
    let bytes = 0;
    for await (const piece of stream) {
      if ((bytes += piece.length) > FILE_BYTES_MAX) throw ending(UNREADABLE, `${place}${path} has more than ${FILE_BYTES_MAX} bytes`);
      all.push(piece);
    }
    return Buffer.concat(all);
  }

  async function* lines(path) {
    const decoder = new TextDecoder();
    let rest = '';
    for await (const piece of await pieces(path)) {
      const whole = (rest + decoder.decode(piece, { stream: true })).split(/\r?\n/);
      rest = whole.pop();
      yield* whole;
    }
    if ((rest += decoder.decode())) yield rest;
  }

  return { find, read, json, lines, pieces, names, below: folder => fileSet(place + folder, path => open(folder + path)) };
}

async function fetched(url, tries = 1) {
  // without redirects, so that a site cannot let the operator answer in its name
  const response = await fetch(url, { redirect: 'manual', signal: AbortSignal.timeout(ANSWER_MILLIS_MAX) }).catch(error => {
    throw ending(UNREADABLE, `${url}: ${error.cause?.message || error.message}`);
  });
  if (response.ok) return response.body;
  await response.body?.cancel();
  if (response.status === 404) return undefined;
  if (response.status === 403) {
    const advice = "A closed chain is replayed by chain.jar verify with an auditor's token.";
    throw Object.assign(ending(UNREADABLE, `${url} answers 403. ${advice}`), { forbidden: true });
  }
  if (response.status !== 503 || tries === BUSY_TRIES_MAX) throw ending(UNREADABLE, `${url} answers ${response.status}`);
  await new Promise(resolve => setTimeout(resolve, BUSY_PAUSE_MILLIS));
  return fetched(url, tries + 1);
}

export function filesAt(place) {
  if (isAddress(place)) return fileSet(place, path => fetched(place.replace(/\/$/, '') + path));
  const names = folder => (fs.existsSync(place + folder) ? fs.readdirSync(place + folder) : []);
  return fileSet(place, path => fs.existsSync(place + path) && fs.createReadStream(place + path), names);
}

function bytesAt(file, position, length) {
  const bytes = Buffer.alloc(length);
  const descriptor = fs.openSync(file);
  try {
    return bytes.subarray(0, fs.readSync(descriptor, bytes, 0, length, position));
  } finally {
    fs.closeSync(descriptor);
  }
}

// Node.js cannot read ZIP files. The offsets below are those of PKWARE's APPNOTE, sections 4.3 and 4.5.3.
const END_BYTES_MAX = 20 + 22 + 0xffff;
const IN_ZIP64_FIELD = 0xffffffff;
const long = (bytes, at) => Number(bytes.readBigUInt64LE(at));

function centralDirectory(file) {
  const tail = bytesAt(file, Math.max(0, fs.statSync(file).size - END_BYTES_MAX), END_BYTES_MAX);
  const end = tail.lastIndexOf('PK\x05\x06');
  if (end < 0) throw ending(UNREADABLE, `${file} is no complete ZIP file`);
  const end64 = tail.toString('latin1', end - 20, end - 16) === 'PK\x06\x07' && bytesAt(file, long(tail, end - 12), 56);
  const [length, position] = end64 ? [long(end64, 40), long(end64, 48)] : [tail.readUInt32LE(end + 12), tail.readUInt32LE(end + 16)];
  demand(length <= FILE_BYTES_MAX, 'the ZIP has too many files');
  return bytesAt(file, position, length);
}

function zipEntries(file) {
  const entries = new Map();
  for (let rest = centralDirectory(file); rest.length;) {
    const nameEnd = 46 + rest.readUInt16LE(28);
    const extraEnd = nameEnd + rest.readUInt16LE(30);
    let zip64 = nameEnd;
    while (zip64 < extraEnd && rest.readUInt16LE(zip64) !== 1) zip64 += 4 + rest.readUInt16LE(zip64 + 2);
    let wide = 0;
    const [, length, header] = [24, 20, 42]
      .map(at => rest.readUInt32LE(at))
      .map(number => (number === IN_ZIP64_FIELD ? long(rest, zip64 + 4 + 8 * wide++) : number));
    const name = '/' + rest.toString('utf8', 46, nameEnd);
    demand(!entries.has(name), 'a file is in the ZIP twice');
    entries.set(name, { deflated: rest.readUInt16LE(10) !== 0, length, header });
    rest = rest.subarray(extraEnd + rest.readUInt16LE(32));
  }
  return entries;
}

export function zipAt(file) {
  const entries = zipEntries(file);
  const unpacked = ({ deflated, length, header }) => {
    if (!length) return [];
    const local = bytesAt(file, header, 30);
    const start = header + 30 + local.readUInt16LE(26) + local.readUInt16LE(28);
    const packed = fs.createReadStream(file, { start, end: start + length - 1 });
    // a failure reaches the reader of the last stream
    return deflated ? pipeline(packed, createInflateRaw(), () => {}) : packed;
  };
  const names = folder => [...entries.keys()].filter(name => name.startsWith(folder)).map(name => name.slice(folder.length));
  return fileSet(file, path => entries.has(path) && unpacked(entries.get(path)), names);
}
