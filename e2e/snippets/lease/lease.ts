import ky from 'ky';

const server = ky.create({
  prefixUrl: process.env['SERVICE_URL']!,
  retry: 0,
});

class LeaseOver extends Error {}

async function requestLease() {
  const answer = await server.post('lease').text();
  const [termMs = 0, token = 0] = answer.split(' ').map(Number);
  return { termMs, token };
}

const writeReport = (text: string, token: number) =>
  server.put(`report/${token}`, { body: text });

let validUntil = 0;
let token = 0;

// region
export async function renew() {
  const asked = performance.now(); // before the request
  const lease = await requestLease();
  validUntil = asked + lease.termMs * 0.99; // Clocks drift.
  token = lease.token;
}

export async function write(text: string) {
  if (performance.now() >= validUntil) throw new LeaseOver();
  await writeReport(text, token); // An old token is refused.
}
// endregion
