// Shows whether the server can be reached, how old the snapshot is, and which scans wait to be sent.

export function createNetworkStatus({ words, wording, store, snapshot, lists }) {
  const line = document.getElementById('net');
  let online = true;

  function offlineText() {
    const age = snapshot.isExpired() ? words['live.no-snapshot'] : wording.format('live.age', Math.floor(snapshot.ageMillis() / 1000));
    return `${words['live.offline']} ${age}`;
  }

  async function draw() {
    const pending = await store.pending();
    const state = online ? words['live.network'] : offlineText();
    const text = pending.length ? `${state} ${wording.format('live.pending', pending.length)}` : state;
    line.className = online ? 'net' : 'net off';
    // A screen reader announces each write to this line.
    if (line.textContent !== text) line.textContent = text;
    lists.drawPending(pending);
  }

  function setOnline(reached) {
    online = reached;
    draw();
  }

  return { draw, setOnline, isOnline: () => online };
}
