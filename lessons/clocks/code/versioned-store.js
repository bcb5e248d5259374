import { db } from './app.js';

export function putIf(address, version) {
  if (version !== db.row.version) {
    return false;
  }
  db.store({ address, version: version + 1 });
  return true;
}
