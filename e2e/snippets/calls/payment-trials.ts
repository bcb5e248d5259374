import { rulesOut } from '../harm.ts';
import type { Request } from './service.ts';
import { crowd, soFar, type Stage, succeeded, type Trial } from './trial.ts';

const centsOf = ({ body }: Request) => (JSON.parse(body) as { cents: number }).cents;

/** Charges whenever it's asked, unless it has seen the key. */
function openBank() {
  const charges: Request[] = [];
  return {
    charged: () => charges.map(centsOf).toSorted(),
    /** @returns the receipt. */
    charge(request: Request): string {
      const earlier = charges.findIndex(({ key }) => key !== undefined && key === request.key);
      return `receipt ${earlier === -1 ? charges.push(request) : earlier + 1}`;
    },
  };
}

export const didItHappen: Trial = async ({ expect, service, start }) => {
  // The bank tells the purchases apart by their prices.
  const prices = { requestLost: 100, answerLost: 200, slow: 300, stuck: 400, declined: 500 };
  const triesOf = (cents: number) => service.requests.filter((request) => centsOf(request) === cents);
  const bank = openBank();
  service.behave((request) => {
    const cents = centsOf(request);
    const tries = triesOf(cents);
    if (cents === prices.declined) return request.answer(402);
    if (tries.length === 1) {
      if (cents !== prices.requestLost) bank.charge(request);
      // The slow bank stays silent, until the shop gives up on this try.
      if (cents !== prices.slow) request.drop();
      return;
    }
    const isInProgress = cents === prices.stuck || (cents === prices.slow && tries.length === 2);
    if (isInProgress && request.key !== undefined && request.key === tries[0]!.key) request.answer(409);
    else request.answer(200, bank.charge(request));
  });

  const shop = start();
  const results = await Promise.all(Object.values(prices).map((cents) => shop.call('pay', `payment-${cents}`, cents)));
  const charged = bank.charged();
  await rulesOut('a card is charged twice', () => expect(charged).toEqual([...new Set(charged)]));
  expect(charged).toEqual([prices.requestLost, prices.answerLost, prices.slow, prices.stuck]);
  expect(results.map(({ value, error }) => value ?? error)).toEqual(['paid', 'paid', 'paid', 'unknown', 'declined']);
  expect(Object.values(prices).map((cents) => triesOf(cents).length)).toEqual([2, 2, 3, 5, 1]);

  // A second shop repeats one payment, and tries another card for the order that was declined.
  service.behave((request) => request.answer(200, bank.charge(request)));
  const second = start();
  expect(await second.call('pay', `payment-${prices.answerLost}`, prices.answerLost)).toEqual({ value: 'paid' });
  expect(await second.call('pay', 'another-card', prices.declined)).toEqual({ value: 'paid' });
  expect(bank.charged()).toEqual(Object.values(prices));
};

/** @param url of a bank that accepts no connection. */
export async function connectTimeout({ expect, start }: Stage, url: string): Promise<void> {
  const fiveTriesMs = (timeoutMs: number) => 5 * timeoutMs + 500 + 1000 + 2000 + 4000;
  const startMs = performance.now();
  expect(await start({ SERVICE_URL: url }).call('pay', 'order-17', 1200)).toEqual({ value: 'unknown' });
  const tookMs = performance.now() - startMs;
  expect(tookMs, 'every try waits to connect').toBeGreaterThan(fiveTriesMs(2000));
  expect(tookMs, 'but not for as long as it would to read').toBeLessThan(fiveTriesMs(5000));
}

export const idempotency: Trial = async ({ expect, service, sql, start }) => {
  const bank = openBank();
  service.behave((request) => bank.charge(request));
  const shops = [start(), start()];
  const results = soFar(crowd(3, (index) => shops[index % 2]!.call('pay', 'order-17', 1200)));
  await expect.poll(() => results.length + service.requests.length).toBe(3);
  await rulesOut('several requests charge for one order', () => expect(service.requests.length).toBeLessThan(2));
  expect(results).toEqual([{ value: 'in progress' }, { value: 'in progress' }]);

  // The bank has charged. The server dies before it hears so, and its claim outlives it.
  await Promise.all(shops.map((shop) => shop.kill()));
  expect(await sql('SELECT key, receipt FROM payments')).toEqual([{ key: 'order-17', receipt: null }]);
  const expireClaims = () => sql("UPDATE payments SET claimed = claimed - interval '31 s'");
  await expireClaims();
  service.behave((request) => request.answer(200, bank.charge(request)));
  const second = start();
  expect(await second.call('pay', 'order-17', 1200)).toEqual({ value: 'receipt 1' });
  expect(service.requests).toHaveLength(2);

  await expireClaims();
  expect(await second.call('pay', 'order-17', 1200)).toEqual({ value: 'receipt 1' });
  expect(service.requests).toHaveLength(2);
  expect(await second.call('pay', 'order-18', 1200)).toEqual({ value: 'receipt 2' });
  expect(bank.charged()).toEqual([1200, 1200]);
};

export const partialFailure: Trial = async ({ expect, sql, start }) => {
  await sql(`INSERT INTO stock VALUES ('Dune', 1)`);
  const workers = [start(), start()];
  async function copiesAfter(times: number, name: string, ...args: string[]): Promise<unknown> {
    const results = await Promise.all(crowd(times, (index) => workers[index % 2]!.call(name, ...args)));
    expect(results.filter((result) => !succeeded(result))).toEqual([]);
    return (await sql('SELECT copies FROM stock'))[0]?.['copies'];
  }

  expect(await copiesAfter(1, 'reserve', 'ana-1', 'Dune')).toBe(0);
  const copies = await copiesAfter(5, 'undo', 'ana-1');
  await rulesOut('the stock has books that do not exist', () => expect(copies).toBeLessThan(2));
  expect(copies).toBe(1);
  // An undo overtakes its order.
  expect(await copiesAfter(1, 'undo', 'ana-2')).toBe(1);
  expect(await copiesAfter(1, 'reserve', 'ana-2', 'Dune')).toBe(1);
  // Ana's undo comes once more, after Bo has taken the book.
  expect(await copiesAfter(1, 'reserve', 'bo-1', 'Dune')).toBe(0);
  expect(await copiesAfter(1, 'undo', 'ana-1')).toBe(0);
};
