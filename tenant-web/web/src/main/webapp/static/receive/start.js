// Connects the parts of the gate's page and starts its timers.
import { catchScans, offerCamera } from '../gate-scanners.js';

const SNAPSHOT_EVERY_MILLIS = 20000;
const RETRY_MILLIS = 2000;

/** `modules` has the exports of all files in this folder. */
export function start(page, modules) {
  const { gate, key } = page.dataset;
  const words = JSON.parse(page.dataset.words);
  const input = document.getElementById('f:code');
  const { codeOf } = modules;

  const store = modules.openScanStore(gate);
  const server = modules.createServer(gate, words);
  const snapshot = modules.createSnapshot({ gate, key, server, onReached: online => network.setOnline(online) });
  const decideOffline = modules.createOfflineRules({ snapshot, store, words, codeOf });

  const wording = modules.createWording(words, codeOf);
  const answer = modules.createAnswerPanel(wording, modules.createSound());
  const lists = modules.createLists({ words, wording, onPutAside: scan => asideForm.open(scan) });
  const network = modules.createNetworkStatus({ words, wording, store, snapshot, lists });
  const reloadLists = modules.createListLoader({ server, lists, answer });
  const asideForm = modules.createAsideForm({ words, wording, server, answer, input, onPutAside: reloadLists });
  const measureForm = modules.createMeasureForm({
    words,
    wording,
    answer,
    input,
    onMeasured: (code, values) => sender.submit(code, values),
  });

  const showServerAnswer = modules.createServerAnswers({ words, wording, answer, measureForm });
  const onAnswered = (scan, result) => {
    snapshot.noteAnswer(codeOf(scan.code), result.decision === 'ACCEPT');
    showServerAnswer(scan, result);
  };
  const sender = modules.createSender({ store, server, network, answer, decideOffline, onAnswered, onSent: reloadLists });

  const scanned = code => {
    measureForm.closeIfUntouchedBox();
    return measureForm.isOpen() ? measureForm.remind(code) : sender.submit(code);
  };
  listenToScanForm(input, scanned, () => sender.submit(''));
  catchScans(page, input, scanned);
  offerCamera(scanned, () => answer.warn(words['live.no-camera']));

  keepInTouch(snapshot, sender, network);
  reloadLists();
  input.focus();
}

/** A scanner that acts as a keyboard ends with Enter, which submits the form. */
function listenToScanForm(input, scanned, noCode) {
  document.getElementById('f').addEventListener('submit', event => {
    event.preventDefault();
    const code = input.value.trim();
    input.value = '';
    input.focus();
    if (event.submitter?.id === 'f:none') noCode();
    else if (code) scanned(code);
  });
}

/** Keeps the snapshot fresh, and sends the pending scans as soon as the server can be reached. */
function keepInTouch(snapshot, sender, network) {
  const catchUp = () => snapshot.refresh().then(sender.flush);
  setInterval(() => {
    if (!network.isOnline()) catchUp();
    network.draw();
  }, RETRY_MILLIS);
  setInterval(snapshot.refresh, SNAPSHOT_EVERY_MILLIS);
  window.addEventListener('online', catchUp);
  catchUp();
}
