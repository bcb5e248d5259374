import { listenOnLoopback, type LoopbackServer } from '../wire/loopback-http.ts';

export interface ServiceHabits {
  /** How long a success takes. */
  takesMs: number;
  /** One in this many requests gets a 503. */
  failsEvery: number;
  /** How many requests it works on at once. Another gets a 429. */
  capacity: number;
}

export interface FlakyService extends Pick<LoopbackServer, 'url' | 'close'> {
  /** While it is set, every request fails. */
  isDown: boolean;
  /** While it is set, the capacity is one request. */
  isThrottling: boolean;
}

const refusalMs = 400;
export const retryAfterSeconds = 2;

/** The service that an example's processes call. */
export async function startFlakyService({ takesMs, failsEvery, capacity }: ServiceHabits): Promise<FlakyService> {
  let requests = 0;
  let running = 0;
  const { url, close } = await listenOnLoopback(0, (_, response) => {
    const answer = (afterMs: number, status: number, headers = {}): void =>
      void setTimeout(() => response.writeHead(status, headers).end(), afterMs).unref();
    if (++requests % failsEvery === 2 || service.isDown) return answer(refusalMs, 503);
    if (running >= (service.isThrottling ? 1 : capacity)) return answer(0, 429, { 'retry-after': retryAfterSeconds });
    running++;
    response.once('close', () => running--);
    answer(takesMs, 200);
  });
  const service: FlakyService = { url, close, isDown: false, isThrottling: false };
  return service;
}
