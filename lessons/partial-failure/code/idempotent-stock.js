import { db } from './app.js';

export function undo(id) {
  if (!db.undone.has(id)) {
    // @name putBack
    db.count += 1;
  }
  db.undone.add(id);
}

export function take() {
  if (db.count === 0) {
    throw new Error('sold out');
  }
  db.count -= 1;
}
