import { compare, db, sendToBoth, vector } from './app.js';

export function save(address) {
  const stamp = vector.next();
  // @at stamped-replica:open @name send
  sendToBoth({ address, stamp });
  return 'Saved';
}

export function onWrite(write) {
  vector.merge(write.stamp);
  // @at stamped-replica:open @name compare
  const order = compare(write.stamp, db.row.stamp);
  if (order === 'after') {
    db.store(write);
  } else if (order === 'concurrent') {
    db.keepBoth(write);
  }
}
