import { db } from './app.js';

export function undo() {
  if (db.count < db.delivered) {
    // @name putBack
    db.count += 1;
  }
}

export function take() {
  if (db.count === 0) {
    throw new Error('sold out');
  }
  db.count -= 1;
}
