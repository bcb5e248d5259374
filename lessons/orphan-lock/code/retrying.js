import {
  patienceMs,
  waitForTurn,
  work,
  zk,
} from './app.js';

const mode = 'ephemeralSequential';
// @name join
const me = await zk.create('/lock/lock-', '', { mode });
try {
  // @at lockHolder:waiting
  if (await waitForTurn(me, patienceMs)) {
    // @at lockHolder:calling lockHolder:stopped
    await work();
  }
} finally {
  await leave();
}

async function leave() {
  try {
    // @name leave
    await zk.delete(me);
  } catch (error) {
    if (error.name === 'ConnectionLoss') {
      return leave();
    }
    console.warn(error);
  }
}
