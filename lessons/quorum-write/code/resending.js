import {
  keepWriting,
  nextVersion,
  servers,
  write,
} from './app.js';

// Only one payer at a time may call this.
export async function save(balance) {
  // @at register:working
  const version = await nextVersion(servers);
  const value = { balance, version };
  // @at register:storing
  const { oks } = await write(servers, value);
  // @at register:repairing
  keepWriting(servers.difference(oks), value);
  // @name quorum
  if (oks.size >= 2) {
    // @at register:repairing @name saved
    return 'saved';
  }
  return 'unknown';
}
