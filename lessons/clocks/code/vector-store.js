import { compare, db } from './app.js';

export function put(address, stamp) {
  // @name compare
  const order = compare(stamp, db.row.stamp);
  if (order === 'after') {
    db.store({ address, stamp });
  } else if (order === 'concurrent') {
    db.keepBoth({ address, stamp });
  }
}
