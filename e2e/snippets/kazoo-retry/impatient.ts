import { setTimeout } from 'node:timers/promises';
import { connect } from 'zootrope/client';
import {
  hosts,
  workOn,
  backOff,
  timeoutMs,
} from '../zookeeper/app.ts';

const zk = await connect(hosts, { timeoutMs });

for (;;) {
  // region
  const tasks = await Promise.race([
    zk.getChildren('/tasks').catch(() => null),
    setTimeout(500, null), // from node:timers/promises
  ]);
  if (tasks === null) await backOff(); // long, with jitter
  else await workOn(tasks);
  // endregion
}
