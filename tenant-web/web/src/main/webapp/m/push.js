/* This browser's push subscription, written as the server takes it: endpoint, p256dh and auth. */
import { isInApp } from './browser.js';
import { ask } from './server.js';
import { change } from './store.js';
import { pause, Refusal } from './ui.js';

const SUBSCRIBED_MILLIS_MAX = 20000;

export const hasPush = !isInApp && 'serviceWorker' in navigator && 'PushManager' in window && 'Notification' in window;
const present = async () => hasPush && (await navigator.serviceWorker.getRegistration())?.pushManager.getSubscription();

function written(subscription) {
  const { endpoint, keys } = subscription.toJSON();
  return [endpoint, keys.p256dh, keys.auth].join(' ');
}

/** "" without a subscription. */
export const pushAddress = () => present().then(subscription => (subscription ? written(subscription) : ''));
export const endPush = () => present().then(subscription => subscription && subscription.unsubscribe());

async function subscribe(applicationServerKey) {
  const { pushManager } = await navigator.serviceWorker.ready;
  const attempt = () => pushManager.subscribe({ userVisibleOnly: true, applicationServerKey });
  // the present subscription is for another key if the server was restored from a time before it had one
  return attempt().catch(fault => (fault.name === 'InvalidStateError' ? endPush().then(attempt) : Promise.reject(fault)));
}

/** Call it first in a tap, or Safari does not ask for the permission. */
export async function beginPush() {
  if ((await Notification.requestPermission()) !== 'granted') throw new Refusal('PUSH_DENIED');
  const { key } = await ask('owner-messages/push-key');
  // where the push service is blocked, the browser fails or never answers
  const subscription = await Promise.race([subscribe(key).catch(() => undefined), pause(SUBSCRIBED_MILLIS_MAX)]);
  if (!subscription) throw new Refusal('PUSH_ADDRESS');
  // an earlier one stays until the worker has moved its items
  await change('push', written(subscription), earlier => earlier);
  return written(subscription);
}
