import { db, isHigher } from './app.js';

export function put(address, stamp) {
  // @name compare
  if (isHigher(stamp, db.row.stamp)) {
    db.store({ address, stamp });
  }
}
