import { database } from './app.js';

let count = 0;

export function onRead(stamp) {
  // @at clock:running @name read
  count = Math.max(count, stamp) + 1;
}

export function save(address) {
  // @at clock:running @name stamp
  count += 1;
  // @at clock:running @name put
  database.put(address, count);
}
