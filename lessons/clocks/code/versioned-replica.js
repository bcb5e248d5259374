import { db, east } from './app.js';

export async function save(address, versionRead) {
  // @at versioned-replica:open @name send
  const ok = await east.write(address, versionRead);
  // @at versioned-replica:open @name answer
  return ok ? 'Saved' : 'Changed. Look again.';
}

// Only East runs this.
/** @param {number} version */
export function onWrite(address, version) {
  if (version !== db.row.version) {
    // @at versioned-replica:open @name refuse
    return false;
  }
  // @at versioned-replica:open @name store
  db.store({ address, version: version + 1 });
  return true;
}
