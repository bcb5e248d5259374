import {
  findMine,
  patienceMs,
  randomId,
  waitForTurn,
  work,
  zk,
} from './app.js';

const mode = 'ephemeralSequential';
const id = randomId();
// @name join
const me = await zk
  .create(`/lock/${id}__lock__`, '', { mode })
  .catch(() => findMine(id));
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
    // @name ignore
    console.warn(error); // It's ephemeral anyway.
  }
}
