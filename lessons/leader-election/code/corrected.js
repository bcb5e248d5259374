import {
  announce,
  refusal,
  sendNextPrice,
  sleep,
  zk,
} from './app.js';

// @at election:standing election:withdrawing election:doubtful @name lead
await zk.lead('/leader', async (term) => {
  const signal = AbortSignal.any([term.signal, refusal()]);
  // @at orders:announcing
  await announce(term.token, { signal });
  // @at election:leading @name loop
  while (true) {
    // @name send
    sendNextPrice(term.token);
    // @at orders:ordering @name sleep
    await sleep(2500, { signal });
  }
  // @at election:leaving
});
