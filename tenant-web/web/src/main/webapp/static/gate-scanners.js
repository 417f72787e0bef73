// The two ways in which codes reach the gate's page: a scanner that types, and the camera.
const SAME_CODE_MILLIS = 2000;
const LOOK_EVERY_MILLIS = 100;
const LOOK_PIXELS_MAX = 800;
// a link, an element string, a unit's id, a code, an SSCC or the number of a sheet's box at the end of a text
const SCAN = /(?:https?:\/\/\S+\/(?:01|00|c)\/\S+|\][A-Za-z]\d.{20,}|\(0[01]\)\d{14}.+|01\d{14}21\w{20}.*|[0-9a-f]{32}|(?=.*\d)[0-9A-Z]{20}|\d{18}|[0-9A-Z]{5}-\d{3,5})$/;

/** A scanner types wherever the cursor is. What it types into another field of the page is taken out there and reported. */
export function catchScans(page, input, scanned) {
  document.addEventListener('keydown', event => {
    const field = event.target;
    if (!field.matches('input:not([type=checkbox], [type=submit]), textarea, select')) {
      if (/^[\w(\]]$/.test(event.key) && !event.ctrlKey && !event.metaKey && !event.altKey) input.focus();
      return;
    }
    if (field === input || !page.contains(field) || !['Enter', 'Tab'].includes(event.key)) return;
    const found = field.value !== field.dataset.target && SCAN.exec(field.value);
    if (!found) return;
    event.preventDefault();
    // between typed digits and scanned digits there is no border
    field.value = /^\d+$/.test(found[0]) ? '' : field.value.slice(0, found.index);
    scanned(found[0]);
  }, true);
}

/** The camera's pictures are read by a worker, which is fetched when the camera is first opened. */
export function offerCamera(scanned, failed) {
  const camera = document.getElementById('camera');
  const view = document.getElementById('view');
  let watching = null;
  const stopWatching = () => {
    watching.getTracks().forEach(track => track.stop());
    watching = null;
    view.hidden = true;
    camera.setAttribute('aria-pressed', 'false');
  };
  const codeReader = () => {
    const reader = new Worker('/static/code-reader.js');
    const canvas = document.createElement('canvas');
    const context = canvas.getContext('2d', { willReadFrequently: true });
    let close = true;
    // Asked for the code in the picture: "" when there is none.
    return () => new Promise((found, trouble) => {
      reader.onmessage = ({ data }) => data.trouble ? trouble(new Error(data.trouble)) : found(data.text);
      reader.onerror = () => trouble(new Error('the reader of codes was not loaded'));
      // every second look takes the middle at full size: a small symbol has too few pixels in the shrunk picture
      close = !close;
      const [width, height] = [view.videoWidth, view.videoHeight].map(side => Math.max(1, close ? Math.min(side, LOOK_PIXELS_MAX) : side));
      const scale = Math.min(1, LOOK_PIXELS_MAX / Math.max(width, height));
      canvas.width = Math.max(1, Math.round(width * scale));
      canvas.height = Math.max(1, Math.round(height * scale));
      context.drawImage(view, (view.videoWidth - width) / 2, (view.videoHeight - height) / 2, width, height, 0, 0, canvas.width, canvas.height);
      reader.postMessage(context.getImageData(0, 0, canvas.width, canvas.height));
    });
  };
  let read = null;
  const watch = async () => {
    if (watching) return stopWatching();
    try {
      read = read || codeReader();
      watching = await navigator.mediaDevices.getUserMedia({ video: { facingMode: 'environment', width: { ideal: 1920 }, height: { ideal: 1080 } } });
      view.srcObject = watching;
      view.hidden = false;
      camera.setAttribute('aria-pressed', 'true');
      await view.play();
      let last = { code: '', at: 0 };
      const look = async () => {
        if (!watching) return;
        const found = await read();
        const now = performance.now();
        if (found && (found !== last.code || now - last.at > SAME_CODE_MILLIS)) scanned(found);
        if (found) last = { code: found, at: now };
        setTimeout(() => look().catch(noCamera), LOOK_EVERY_MILLIS);
      };
      await look();
    } catch (trouble) {
      noCamera(trouble);
    }
  };
  const noCamera = trouble => {
    console.warn(trouble);
    if (watching) stopWatching();
    read = null;
    failed();
  };
  if (navigator.mediaDevices) {
    camera.hidden = false;
    camera.addEventListener('click', watch);
  }
}
