import ky from 'ky';
import { Pool } from 'pg';

const bank = process.env['SERVICE_URL']!;
const db = new Pool({
  connectionString: process.env['DATABASE_URL'],
});

const charge = (
  cents: number,
  headers: Record<string, string>,
) =>
  ky
    .post(`${bank}/charges`, {
      json: { cents },
      headers,
      timeout: 20_000,
    })
    .text();

async function receiptOf(key: string) {
  const { rows } = await db.query<{ receipt: string | null }>(
    'SELECT receipt FROM payments WHERE key = $1',
    [key],
  );
  return rows[0]?.receipt;
}

const saveReceipt = (key: string, receipt: string) =>
  db.query('UPDATE payments SET receipt = $1 WHERE key = $2', [
    receipt,
    key,
  ]);

// region
const claim = `
  INSERT INTO payments AS p VALUES ($1, now(), NULL)
  ON CONFLICT (key) DO UPDATE SET claimed = now()
  WHERE p.receipt IS NULL AND now() - p.claimed > '30 s'`;

// The key names a payment, so another card needs a new key.
export async function pay(key: string, cents: number) {
  const isMine = (await db.query(claim, [key])).rowCount === 1;
  if (!isMine) return (await receiptOf(key)) ?? 'in progress';
  const paid = await charge(cents, { 'Idempotency-Key': key });
  await saveReceipt(key, paid);
  return paid;
}
// endregion
