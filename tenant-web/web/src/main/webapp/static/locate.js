/* The button that compares the consumer's position. Without this script it is a link to the list of cities. */
import { ANSWER_MILLIS_MAX, nearbyCities } from './nearby.js';

const button = document.getElementById('locate');
const list = document.getElementById('place');
const label = button.textContent;
let choosing = false;

function offerList() {
  button.textContent = label;
  const notice = document.getElementById('unlocated');
  notice.hidden = false;
  list.hidden = false;
  notice.focus({ preventScroll: true });
  list.scrollIntoView();
}

// a position may still come after the list was offered, because reading the browser's question takes time
['input', 'click'].forEach(kind => list.addEventListener(kind, () => (choosing = true)));

button.addEventListener('click', async event => {
  event.preventDefault();
  if (button.textContent !== label) return;
  button.textContent = button.dataset.wait;
  document.getElementById('own-place').hidden = false;
  choosing = false;
  const silence = setTimeout(offerList, ANSWER_MILLIS_MAX);
  const cities = await nearbyCities(button.dataset.country).catch(() => []);
  clearTimeout(silence);
  button.textContent = label;
  if (choosing) return;
  if (cities.length) location.assign(button.dataset.link + cities.map(encodeURIComponent).join(','));
  else offerList();
});
