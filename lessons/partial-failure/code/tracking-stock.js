import { db } from './app.js';

export function undo(id) {
  if (db.taken.delete(id)) {
    // @name putBack
    db.count += 1;
  }
  db.undone.add(id);
}

export function take(id) {
  if (db.count === 0 || db.undone.has(id)) {
    throw new Error('sold out');
  }
  db.count -= 1;
  db.taken.add(id);
}
