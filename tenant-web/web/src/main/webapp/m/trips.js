// The transports whose position this phone reports, each by a link or by an account. A position is stored until the server has it.
import { ask } from './server.js';
import { change, read } from './store.js';
import { language } from './ui.js';

const POINTS_PER_REQUEST_MAX = 500;
const MINUTE_MILLIS = 60000;
/** A phone reports each minute, so a longer pause is a gap in the way. */
const PAUSE_MINUTES_MAX = 3;
export const SESSION = { credentials: 'same-origin' };

export const trips = () => read('trips', []);
const changeTrips = next => change('trips', [], next);
const update = (trip, next) => changeTrips(all => all.map(one => (one.id === trip.id ? { ...one, ...next(one) } : one)));

/** A new link to the same transport takes over the positions that wait. */
export const addTrip = trip =>
  changeTrips(all => [
    ...all.filter(one => one.id !== trip.id && !one.ended),
    { waiting: [], ...all.find(one => one.id === trip.id), ...trip, asked: false, ended: false },
  ]);

export const removeTrip = trip => changeTrips(all => all.filter(one => one.id !== trip.id));

/** The time of the trip's last position, if that is too long ago. */
export const silentSince = trip =>
  !trip.ended && Date.now() / MINUTE_MILLIS - trip.minute > PAUSE_MINUTES_MAX + 1 ? trip.minute * MINUTE_MILLIS : undefined;

/** Keeps the first position of each minute, as the server does. */
export function keep({ latitude, longitude, accuracy }) {
  const at = Date.now();
  const minute = Math.floor(at / MINUTE_MILLIS);
  const withPoint = trip => ({
    ...trip,
    minute,
    gap: silentSince(trip) ? [silentSince(trip), at] : trip.gap,
    waiting: [...trip.waiting, { latitude, longitude, accuracy, at }],
  });
  return changeTrips(all => all.map(trip => (trip.ended || trip.minute === minute ? trip : withPoint(trip))));
}

async function sendSome(trip) {
  const points = trip.waiting.slice(0, POINTS_PER_REQUEST_MAX);
  const rest = ({ waiting }) => waiting.slice(points.length);
  try {
    const { open, refused, trackingNumber } = await (trip.link
      ? ask(`driver-waypoints?lang=${language}`, { link: trip.link, points })
      : ask(`transports/${trip.id}/waypoints?lang=${language}`, { points }, SESSION));
    const sentAt = points.at(-1)?.at ?? trip.sentAt;
    await update(trip, now => ({
      asked: true,
      waiting: rest(now),
      ended: !open && !rest(now).length,
      fault: refused[0]?.detail,
      trackingNumber,
      sentAt,
    }));
  } catch (trouble) {
    if (trouble.code === 'LINK_ENDED' || trouble.status === 404 || trouble.fault === 'transport.ended')
      await update(trip, () => ({ ended: true }));
    else if (trouble.status === 422) await update(trip, now => ({ waiting: rest(now), fault: trouble.detail }));
    else throw trouble;
  }
}

/** Gives the first thing that has stopped a trip, if any; the others go on. */
export const send = () =>
  navigator.locks.request('jitrace-trips', async () => {
    const due = (await trips()).filter(trip => !trip.ended && (trip.waiting.length || !trip.asked));
    return (await Promise.allSettled(due.map(sendSome))).find(result => result.reason)?.reason;
  });
