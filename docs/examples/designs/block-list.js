// A block list that a watch keeps up to date
const gateway = participant('Gateway', { blocked: [], onRestart: start });
const zk = zookeeper('ZooKeeper', { session: '10s', znodes: { '/blocked': '' } });
const admin = participant('Admin', { isDone: false });

async function refresh() {
  gateway.blocked = await retry({ tries: 20, wait: '5s' }, () => zk.getChildren('/blocked', refresh));
}

async function start() {
  await refresh();
}

at(0, gateway, start);
at('5s', admin, async (me) => {
  await zk.create('/blocked/eve', '');
  me.isDone = true;
});
claim('Once Eve is blocked, the gateway finds out.', () => !admin.isDone || gateway.blocked.includes('eve'));
