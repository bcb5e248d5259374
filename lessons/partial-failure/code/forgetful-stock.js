import { db } from './app.js';

export function undo(id) {
  if (db.taken.delete(id)) {
    // @name putBack
    db.count += 1;
  }
}

export function take(id) {
  if (db.count === 0) {
    throw new Error('sold out');
  }
  db.count -= 1;
  db.taken.add(id);
}
