/* Puts "Your item" above the answer if this browser holds the owner's key. The server sends each reader the same page. */
(async () => {
  if (!(await indexedDB.databases?.())?.some(database => database.name === 'jitrace-app')) return;
  const yours = document.getElementById('yours'), items = await (await import('/m/store.js')).read('items', {});
  if (Object.values(items).some(item => item.keys.includes(yours.dataset.key))) {
    document.querySelector('main').prepend(yours);
    yours.hidden = false;
    document.getElementById('owned').hidden = true;
  }
})();
