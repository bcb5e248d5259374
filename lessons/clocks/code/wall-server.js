import { database } from './app.js';

export function save(address) {
  // @at clock:running @name stamp
  const stamp = Date.now();
  // @at clock:running @name put
  database.put(address, stamp);
}
