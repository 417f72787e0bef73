/* Shows the screen that the address names behind "#": #item/CODE. What stands there reaches no server and no log. */
import './older-browsers.js';
import {read} from './store.js';
import {answer, button, explain, flat, h, icon, loadWords, Refusal, say} from './ui.js';

/** The screens of each file in screens/, which is loaded when one of them is opened. */
const SCREENS = {
  check: ['check'], claim: ['claim'], dispute: ['dispute'], drive: ['drive'], give: ['give'], home: ['home'], item: ['item', 'stolen', 'veto'], items: ['items'],
  key: ['key'], messages: ['messages', 'mail'], recover: ['recover'], restore: ['restore'], share: ['share'], take: ['take'], visit: ['visit'], work: ['work'],
};
const fileOf = name => Object.keys(SCREENS).find(file => SCREENS[file].includes(name));
const load = name => import(`./screens/${fileOf(name)}.js`).catch(() => Promise.reject(new Refusal('NOT_LOADED')));
const TABS = {home: 'cam', items: 'box', key: 'lock', work: 'truck'};
const [title, main, nav] = ['h1', 'main', 'nav'].map(name => document.querySelector(name));
const switcher = ({languages = {}, ...words}) => h('select', {
  'aria-label': words['page.language'], 'data-testid': 'languages', onchange: ({target}) => location.assign(`?lang=${target.value}${location.hash}`),
}, Object.entries(languages).map(([tag, name]) => h('option', {value: tag, lang: tag, selected: tag === words.language}, name)));
let current;

async function showTabs(name) {
  const atWork = name === 'work' || await read('worker');
  nav.replaceChildren(h('ul', Object.entries(TABS).filter(([tab]) => tab !== 'work' || atWork).map(([tab, symbol]) => h('li',
    h('a', {href: '#' + tab, 'aria-current': tab === name && 'page', 'data-testid': 'tab-' + tab, onclick: () => location.hash === '#' + tab ? route() : undefined},
      icon(symbol), say('tab.' + tab))))));
}

async function route() {
  const [asked, ...values] = location.hash.slice(1).split('/'), name = fileOf(asked) ? asked : 'home';
  const screen = current = {
    isShown: () => current === screen,
    go: hash => screen.isShown() && (location.hash === hash ? route() : location.assign(hash)),
    again: () => screen.isShown() && route(),
    show(...children) {
      if (!screen.isShown()) return;
      main.replaceChildren(...flat(children));
      title.focus();
    },
  };
  document.title = `${title.textContent = say(name)} · JiTrace`;
  screen.show(h('p.soft', {role: 'status'}, say('loading')));
  try {
    if (!isSecureContext) throw new Refusal('INSECURE');
    await showTabs(name);
    await (await load(name))[name](screen, ...values);
  } catch (trouble) {
    // a browser remembers a failed import until the page is loaded again
    screen.show(answer('grey', explain(trouble)), button('again', trouble.code === 'NOT_LOADED' ? () => location.reload() : route));
  }
}

loadWords().then(async words => {
  Object.assign(document.documentElement, {lang: words.language, dir: words.direction});
  title.after(switcher(words));
  addEventListener('hashchange', route);
  route();
  if (isSecureContext) (await load('work')).keepSending();
});
navigator.serviceWorker?.register('/m/worker.js');
// not every browser tells the worker when it replaces a push subscription
if (window.Notification?.permission === 'granted') navigator.serviceWorker?.ready.then(({active}) => active.postMessage('push'));
