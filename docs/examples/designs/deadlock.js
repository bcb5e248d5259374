// Two transfers that each lock two accounts
const rent = participant('Rent (Mia to Noor)');
const accounts = participant('Accounts', {
  memory: { queues: { Mia: [], Noor: [] } }, // the first in a queue has the lock
  async lock(account) {
    const queue = this.memory.queues[account];
    await new Promise((grant) => {
      queue.push(grant);
      if (queue.length === 1) grant();
    });
    return 'locked';
  },
  'unlock ? and ?'(...both) {
    for (const account of both) {
      const queue = this.memory.queues[account];
      queue.shift();
      queue[0]?.();
    }
  },
});
const refund = participant('Refund (Noor to Mia)');

async function transfer(from, to) {
  for (const account of [from, to]) await accounts.lock(account);
  await sleep('50ms', 'Moves the money');
  await accounts['unlock ? and ?'](from, to);
}

at(0, rent, () => transfer('Mia', 'Noor'));
at('1s', refund, () => transfer('Noor', 'Mia'));
