import { counts, database, me } from './app.js';

export function onRead(stamp) {
  // @at clock:running @name read
  for (const [name, count] of Object.entries(stamp)) {
    counts[name] = Math.max(counts[name] ?? 0, count);
  }
  counts[me] += 1;
}

export function save(address) {
  // @at clock:running @name stamp
  counts[me] += 1;
  // @at clock:running @name put
  database.put(address, { ...counts });
}
