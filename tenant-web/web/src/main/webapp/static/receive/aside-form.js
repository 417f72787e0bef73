// The form that asks why an accepted part is put aside.

/** `input` is the field for scans. */
export function createAsideForm({ words, wording, server, answer, input, onPutAside }) {
  const form = document.getElementById('aside');
  const reason = document.getElementById('why');

  function open(scan) {
    form.dataset.scan = scan.id;
    document.getElementById('aside-code').textContent = wording.title(scan, scan);
    form.hidden = false;
    reason.value = '';
    reason.focus();
  }

  function close() {
    form.hidden = true;
    input.focus();
  }

  function showResult(result) {
    answer.show(result, result);
    onPutAside();
  }

  const showError = error => answer.warn(server.isUnreachable(error) ? words['live.offline'] : error.message);

  form.addEventListener('submit', event => {
    event.preventDefault();
    server.putAside(form.dataset.scan, reason.value).then(showResult, showError).then(close);
  });
  document.getElementById('aside-not').addEventListener('click', close);
  return { open };
}
