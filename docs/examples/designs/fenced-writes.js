// A ZooKeeper lock with fenced writes
const a = participant('Worker A');
const zk = zookeeper('ZooKeeper', { session: '10s' });
const ledger = participant('Ledger', {
  total: 0,
  writes: 0,
  newestToken: 0,
  fence(token) {
    if (token < this.newestToken) throw 'stale token';
    this.newestToken = token;
  },
  read() {
    return this.total;
  },
  'write ?, token ?'(total, token) {
    this.fence(token);
    this.total = total;
    this.writes += 1;
    return 'accepted';
  },
});
const b = participant('Worker B');

async function addTen() {
  const lock = await zk.lock('/ledger');
  const total = await ledger.read();
  await sleep('8s', 'Works');
  await ledger['write ?, token ?'](total + 10, lock.token);
  await lock.release();
}

at(0, a, addTen);
at('1s', b, addTen);
claim.always('Every accepted write adds 10.', () => ledger.total === 10 * ledger.writes);
