import { connect } from 'zootrope/client';
import {
  hosts,
  isShipped,
  markedShipped,
  pack,
  say,
  ship,
  timeoutMs,
} from '../zookeeper/app.ts';

const zk = await connect(hosts, { timeoutMs });
const path = '/orders/17';

// region
for (;;) {
  const { data, stat } = await zk.getData(path);
  if (isShipped(data)) break; // Another worker was faster.
  const parcel = await pack(data);
  try {
    await zk.setData(path, markedShipped(data), stat.version);
  } catch (error) {
    // What we read was old.
    if ((error as Error).name === 'BadVersion') continue;
    throw error;
  }
  await ship(parcel);
  break;
}
// endregion
await say('is done');
