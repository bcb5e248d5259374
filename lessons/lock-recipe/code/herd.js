import {
  firstAhead,
  gone,
  stock,
  work,
  zk,
} from './app.js';

const mode = 'ephemeralSequential';
// @at errand:waiting @name join
const me = await zk.create('/lock/lock-', '', { mode });
try {
  let prev;
  // @at homemadeLock:queued.looking @name look
  while ((prev = await firstAhead(me))) {
    // @at homemadeLock:queued.watching homemadeLock:queued.waiting @name wait
    await gone(prev);
  }
  // @at errand:reading @name read
  const count = await stock.read();
  // @at errand:working errand:hanging
  await work();
  // @at errand:writing
  await stock.write(count - 1);
} finally {
  // @at errand:leaving homemadeLock:withdrawing
  await zk.delete(me);
}
