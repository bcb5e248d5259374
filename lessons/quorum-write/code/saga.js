import {
  keepRollingBack,
  keepWriting,
  servers,
  write,
} from './app.js';

export async function save(value) {
  // @at saga:up.performing
  const { oks, noes } = await write(servers, value);
  // @name quorum
  if (oks.size >= 2) {
    // @at saga:up.completing
    keepWriting(servers.difference(oks), value);
    return 'saved';
  }
  // @at saga:up.compensating
  keepRollingBack(servers.difference(noes));
  return 'failed';
}
