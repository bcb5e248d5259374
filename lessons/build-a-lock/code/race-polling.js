import { sleep, tryCreate, work, zk } from './app.js';

const lock = '/job';
// @name mode
const mode = 'persistent';
// @at errand:waiting
while (!(await tryCreate(lock, mode))) {
  // @at singleZnodeLock:trying.watching singleZnodeLock:trying.waiting @name wait
  await sleep(500);
}
// @at errand:working errand:hanging
await work();
// @at errand:leaving
await zk.delete(lock);
