import { sendNextPrice, sleep, zk } from './app.js';

// @at election:standing election:withdrawing election:doubtful @name lead
await zk.lead('/leader', async () => {
  // @at election:leading @name loop
  while (true) {
    // @name send
    sendNextPrice();
    // @at orders:ordering @name sleep
    await sleep(2500);
  }
  // @at election:leaving
});
