// Sends the stored scans in their order, one request at a time. Without a network they are decided offline and stay stored.
const SCANS_PER_REQUEST_MAX = 100;

export function createSender({ store, server, network, answer, decideOffline, onAnswered, onSent }) {
  let queue = Promise.resolve();

  async function sendPending() {
    for (let pending = await store.pending(); pending.length; pending = await store.pending()) {
      const scans = pending.slice(0, SCANS_PER_REQUEST_MAX);
      const results = (await server.send(scans)).scans;
      for (const [index, scan] of scans.entries()) {
        await store.remove(scan);
        onAnswered(scan, results[index]);
      }
      network.setOnline(true);
      onSent();
    }
  }

  async function decidePendingOffline() {
    network.setOnline(false);
    for (const scan of (await store.pending()).filter(one => !one.local)) {
      scan.local = await decideOffline(scan);
      await store.update(scan);
      answer.show(scan, scan.local);
    }
    network.draw();
  }

  async function sendOrDecide() {
    try {
      await sendPending();
    } catch (error) {
      if (server.isUnreachable(error)) await decidePendingOffline();
      else answer.warn(error.message);
    }
  }

  function flush() {
    queue = queue.then(sendOrDecide);
    return queue;
  }

  /** The scan is stored before it is sent. */
  async function submit(code, measured) {
    await store.add(code, measured);
    await flush();
  }

  return { submit, flush };
}
