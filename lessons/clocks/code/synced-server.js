import { database } from './app.js';

export function save(address) {
  // @name skew
  // The clocks agree to within 200 ms.
  // @at clock:running @name stamp
  const stamp = Date.now();
  // @at clock:running @name put
  database.put(address, stamp);
}
