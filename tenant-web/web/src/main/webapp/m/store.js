/* What the phone keeps, by name. A change is on the disk before it returns, and two open pages do not overwrite each other. */
const database = new Promise((opened, failed) => {
  const request = indexedDB.open('jitrace-app');
  request.onupgradeneeded = () => request.result.createObjectStore('kept');
  request.onsuccess = () => opened(request.result);
  request.onerror = () => failed(request.error);
});

async function within(mode, work) {
  const transaction = (await database).transaction('kept', mode, {durability: 'strict'}), request = work(transaction.objectStore('kept'));
  await new Promise((done, failed) => Object.assign(transaction, {oncomplete: done, onabort: () => failed(transaction.error)}));
  return request.result;
}

export const read = async (name, otherwise) => await within('readonly', kept => kept.get(name)) ?? otherwise;
export const write = (name, value) => within('readwrite', kept => kept.put(value, name));
/** @param next gives the new value for the present one */
export const change = (name, otherwise, next) => within('readwrite', kept =>
  Object.assign(kept.get(name), {onsuccess: ({target}) => kept.put(next(target.result ?? otherwise), name)}));
