import { db, isHigher, seen, sendToBoth } from './app.js';

export function save(address) {
  // @name stamp
  let stamp = { time: Date.now(), count: 0 };
  if (stamp.time <= seen.time) {
    stamp = { time: seen.time, count: seen.count + 1 };
  }
  // @at stamped-replica:open @name send
  sendToBoth({ address, stamp });
  return 'Saved';
}

export function onWrite(write) {
  seen.movePast(write.stamp);
  // @at stamped-replica:open @name compare
  if (isHigher(write.stamp, db.row.stamp)) {
    db.store(write);
  }
}
