import {
  expiry,
  refusal,
  sendNextPrice,
  sleep,
  zk,
} from './app.js';

// @at election:standing election:withdrawing election:doubtful @name lead
await zk.lead('/leader', async (term) => {
  const signal = AbortSignal.any([expiry(), refusal()]);
  // @at election:leading @name loop
  while (true) {
    // @name send
    sendNextPrice(term.token);
    // @at orders:ordering @name sleep
    await sleep(2500, { signal });
  }
  // @at election:leaving
});
