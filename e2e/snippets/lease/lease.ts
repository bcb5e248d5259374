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

const buildReport = () =>
  server.get('query', { timeout: 60_000 }).text();

let lease = { token: 0, until: 0 };

// region
export async function renew() {
  const asked = performance.now(); // before the request
  const { token, termMs } = await requestLease();
  lease = { token, until: asked + termMs * 0.99 }; // for drift
}

export async function update() {
  const { token } = lease; // The work belongs to this token.
  const text = await buildReport();
  if (lease.token !== token || performance.now() >= lease.until)
    throw new LeaseOver();
  await writeReport(text, token); // An old token is refused.
}
// endregion
