import {
  database,
  lastRead,
  readAndDecideAgain,
} from './app.js';

export async function save(address) {
  // @name version
  const { version } = lastRead;
  // @at editor:editing @name put
  const ok = await database.putIf(address, version);
  if (!ok) {
    // @at editor:looking
    await readAndDecideAgain();
  }
}
