// Keeps scans in the browser until the server has answered them. Later versions must still read what is stored here:
// { id, gate, code, at, order, measured?, local? }, where `local` is the decision that was made without a network.

export function openScanStore(gate) {
  const database = new Promise((resolve, reject) => {
    const request = indexedDB.open('gate', 1);
    request.onupgradeneeded = () => request.result.createObjectStore('scans', { keyPath: 'id' });
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
  let order = 0;

  async function inTransaction(mode, work) {
    const transaction = (await database).transaction('scans', mode);
    const request = work(transaction.objectStore('scans'));
    return new Promise((resolve, reject) => {
      transaction.oncomplete = () => resolve(request.result);
      transaction.onerror = () => reject(transaction.error);
    });
  }

  const add = (code, measured) =>
    inTransaction('readwrite', scans =>
      scans.put({ id: randomId(), gate, code, at: Date.now(), order: order++, ...(measured && { measured }) }),
    );
  const update = scan => inTransaction('readwrite', scans => scans.put(scan));
  const remove = scan => inTransaction('readwrite', scans => scans.delete(scan.id));

  /** The scans of this gate, oldest first. */
  async function pending() {
    const all = await inTransaction('readonly', scans => scans.getAll());
    return all.filter(scan => scan.gate === gate).sort((a, b) => a.at - b.at || a.order - b.order);
  }

  return { add, update, remove, pending };
}

/** crypto.randomUUID needs a secure context, which a factory's own network may lack. */
function randomId() {
  const digits = Array.from(crypto.getRandomValues(new Uint8Array(16)), byte => byte.toString(16).padStart(2, '0')).join('');
  return digits.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, '$1-$2-$3-$4-$5');
}
