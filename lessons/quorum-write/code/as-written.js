import { rollBack, servers, write } from './app.js';

export async function save(value) {
  // @at quorumAsWritten:executing quorumAsWritten:lingering
  const { oks, noes } = await write(servers, value);
  // @name quorum
  if (oks.size >= 2) {
    // @at quorumAsWritten:idle @name tidy
    rollBack(noes);
    // @at quorumAsWritten:idle @name saved
    return 'saved';
  }
  // @at quorumAsWritten:idle @name rollBack
  rollBack(oks);
  return 'failed';
}
