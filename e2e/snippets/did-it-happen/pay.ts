import { setTimeout } from 'node:timers/promises';

const url = `${process.env['SERVICE_URL']!}/charges`;

// region
// Make the ID when the user presses Pay, and store it.
// Paying again with another card is a new payment.
export async function pay(paymentId: string, cents: number) {
  for (const waitMs of [0, 500, 1000, 2000, 4000]) {
    await setTimeout(waitMs);
    const reply = await fetch(url, {
      method: 'POST',
      headers: { 'Idempotency-Key': paymentId },
      body: JSON.stringify({ cents }),
      signal: AbortSignal.timeout(5000),
    }).catch(() => undefined);
    if (reply?.status === 200) return 'paid';
    if (reply?.status === 402) return 'declined';
    // No reply, or 409 (still in progress): ask again.
  }
  return 'unknown'; // Not "failed": look it up later.
}
// endregion
