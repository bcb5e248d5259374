import { db } from './app.js';

/** @param {number} version */
export function putIf(address, version) {
  if (version !== db.row.version) {
    return false;
  }
  db.store({ address, version: version + 1 });
  return true;
}
