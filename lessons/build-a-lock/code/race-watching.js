import { gone, tryCreate, work, zk } from './app.js';

const lock = '/job';
// @name mode
const mode = 'ephemeral';
// @at errand:waiting
while (!(await tryCreate(lock, mode))) {
  // @at singleZnodeLock:trying.watching singleZnodeLock:trying.waiting
  await gone(lock);
}
// @at errand:working errand:hanging
await work();
// @at errand:leaving
await zk.delete(lock);
