import { listenOnLoopback, type LoopbackServer } from '../wire/loopback-http.ts';

export interface FlakyBank extends Pick<LoopbackServer, 'url' | 'close'> {
  /** While it is set, every request fails. */
  isDown: boolean;
}

/** Slow enough for a reader to follow each call, and each turn under the lock. */
const chargeMs = 2500;
const refusalMs = 400;
/** Often enough to show retries, and too seldom to open a breaker. */
const failsEvery = 5;

/** The service that the example's replicas call. */
export async function startFlakyBank(): Promise<FlakyBank> {
  let requests = 0;
  const { url, close } = await listenOnLoopback(0, (_, response) => {
    const fails = ++requests % failsEvery === 2 || bank.isDown;
    setTimeout(() => response.writeHead(fails ? 503 : 200).end(), fails ? refusalMs : chargeMs).unref();
  });
  const bank: FlakyBank = { url, close, isDown: false };
  return bank;
}
