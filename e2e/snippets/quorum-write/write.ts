import { setTimeout } from 'node:timers/promises';
import ky from 'ky';

const replicas = [1, 2, 3].map(
  (n) => `${process.env['SERVICE_URL']!}/${n}`,
);

// region
// Each payment is its own entry, so none replaces another.
export async function record(paymentId: string, cents: number) {
  const missing = new Set(replicas); // three of them
  async function send(url: string) {
    await ky.put(`${url}/${paymentId}`, {
      json: cents,
      retry: 0,
    });
    missing.delete(url);
  }
  for (const waitMs of [0, 200, 400]) {
    await setTimeout(waitMs); // Resend. Never roll back.
    await Promise.allSettled([...missing].map(send));
    if (missing.size <= 1) return 'saved';
  }
  return 'unknown'; // A silent replica may have it.
}
// endregion
