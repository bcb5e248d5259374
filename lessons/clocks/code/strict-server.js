import { database, isHigher } from './app.js';

let last = { time: 0, count: 0 };

/** @param {{ time: number, count: number }} stamp */
function after({ time, count }) {
  const now = Date.now();
  return now > time
    ? { time: now, count: 0 }
    : { time, count: count + 1 };
}

export function onRead(stamp) {
  // @at clock:running @name limit
  if (stamp.time > Date.now() + 500) {
    throw new Error('the stamp is too far ahead');
  }
  // @at clock:running @name read
  last = after(isHigher(stamp, last) ? stamp : last);
}

export function save(address) {
  // @at clock:running @name stamp
  last = after(last);
  // @at clock:running @name put
  database.put(address, last);
}
