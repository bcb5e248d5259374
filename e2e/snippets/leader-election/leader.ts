import { clientPresets, connect } from 'zootrope/client';
import {
  announce,
  backOff,
  hosts,
  log,
  nextPrices,
  send,
  timeoutMs,
} from '../zookeeper/app.ts';

// region
const zk = await connect(hosts, {
  timeoutMs,
  behaviour: clientPresets.curator5,
});
for (;;) {
  try {
    await zk.lead('/leader', async ({ token, signal }) => {
      await announce(token); // waits for everyone's answer
      while (!signal.aborted) {
        await send(await nextPrices(), token);
      }
      log('stepped down');
    });
  } catch (error) {
    log(error);
    await backOff(); // and then stand again
  }
}
// endregion
