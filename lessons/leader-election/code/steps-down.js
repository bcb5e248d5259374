import { sendNextPrice, sleep, zk } from './app.js';

// @at election:standing election:withdrawing election:doubtful @name lead
await zk.lead('/leader', async (term) => {
  // @at election:leading @name loop
  while (true) {
    // @name send
    sendNextPrice();
    // Throws once the session is in doubt.
    // @at orders:ordering @name sleep
    await sleep(2500, { signal: term.signal });
  }
  // @at election:leaving
});
