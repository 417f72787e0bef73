// The REST calls of the gate's page.
const ANSWER_MILLIS_MAX = 3000;
const SNAPSHOT_LOAD_MILLIS_MAX = 15000;
const ROWS = 30;

class Unreachable extends Error {}

const isBusyOrBroken = response => response.status >= 500 || response.status === 429;

/** A call fails either because the server is unreachable, which is worth another try, or with a message for the user. */
export function createServer(gate, words) {
  async function call(path, body, millisMax = ANSWER_MILLIS_MAX) {
    const abort = new AbortController();
    const timer = setTimeout(() => abort.abort(), millisMax);
    let response;
    try {
      response = await fetch(path, {
        credentials: 'same-origin',
        signal: abort.signal,
        ...(body && { method: 'POST', headers: { 'Content-Type': 'application/json', 'X-JiTrace': '1' }, body: JSON.stringify(body) }),
      });
      if (isBusyOrBroken(response)) throw new Unreachable(String(response.status));
      if (response.status === 401 || response.status === 403) throw new Error(words['live.signed-out']);
      if (!response.ok) throw new Error(`${words['live.failed']} (${response.status})`);
      return await response.json();
    } catch (error) {
      throw response && !isBusyOrBroken(response) && !(error instanceof TypeError) ? error : new Unreachable(error.message);
    } finally {
      clearTimeout(timer);
    }
  }

  return {
    snapshot: () => call(`/api/v1/gates/${gate}/snapshot?v=2`, null, SNAPSHOT_LOAD_MILLIS_MAX),
    latestScans: () => call(`/api/v1/gates/${gate}/scans?rows=${ROWS}&lang=${document.documentElement.lang}`),
    errands: () => call(`/api/v1/gates/${gate}/errands`),
    send: scans => call(`/api/v1/gates/${gate}/scans?lang=${document.documentElement.lang}`, { scans: scans.map(toRequest) }),
    putAside: (scanId, reason) => call(`/api/v1/scans/${scanId}/quarantines`, { words: reason }),
    isUnreachable: error => error instanceof Unreachable,
  };
}

function toRequest(scan) {
  return {
    id: scan.id,
    code: scan.code,
    at: scan.at,
    acceptedOffline: Boolean(scan.local && scan.local.decision === 'ACCEPT'),
    asideOffline: Boolean(scan.local && scan.local.decision !== 'ACCEPT'),
    ...(scan.measured && { measured: scan.measured }),
  };
}
