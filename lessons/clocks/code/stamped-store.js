import { db } from './app.js';

export function put(address, stamp) {
  // @name compare
  if (stamp > db.row.stamp) {
    db.store({ address, stamp });
  }
}
