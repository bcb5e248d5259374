import { db, sendToBoth, winsTie } from './app.js';

export function save(address) {
  // @name stamp
  const stamp = Date.now();
  // @at stamped-replica:open @name send
  sendToBoth({ address, stamp });
  return 'Saved';
}

export function onWrite(write) {
  // @at stamped-replica:open @name compare
  if (write.stamp > db.row.stamp || winsTie(write)) {
    db.store(write);
  }
}
