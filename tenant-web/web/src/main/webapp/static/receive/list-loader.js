// Loads the latest scans and the errands, and repeats that while a scan waits for the chain or the server is unreachable.
const RETRY_MILLIS = 2000;

/** Returns the function that reloads the lists. Calls during a load lead to one more load after it. */
export function createListLoader({ server, lists, answer }) {
  let loading = false;
  let outdated = false;
  let timer = 0;

  function reloadLater() {
    clearTimeout(timer);
    timer = setTimeout(reload, RETRY_MILLIS);
  }

  async function reload() {
    outdated = loading;
    if (loading) return;
    loading = true;
    try {
      const scans = await server.latestScans();
      lists.drawScans(scans);
      lists.drawErrands(await server.errands());
      if (scans.some(scan => scan.standing === 'WAITING')) reloadLater();
    } catch (error) {
      if (server.isUnreachable(error)) reloadLater();
      else answer.warn(error.message);
    } finally {
      loading = false;
      if (outdated) reload();
    }
  }

  return reload;
}
