// A lease that is checked locally
const leaseMs = 30_000;
const a = participant('Worker A', { validUntil: 0 });
const leases = store('Lease service');
const b = participant('Worker B', { validUntil: 0 });

const hasLease = (worker) => Date.now() < worker.validUntil;

async function acquire(me) {
  if (hasLease(me)) return note('Its copy is valid: no need to ask');
  const isGranted = await leases
    .set('lease', me, { ttl: leaseMs, ifAbsent: true })
    .label('acquire for 30 s', (ok) => (ok ? 'granted' : 'refused'));
  if (!isGranted) return;
  me.validUntil = Date.now() + leaseMs;
  note(`Trusts its lease until ${(me.validUntil / 1000).toFixed(1)} s`);
}

at(0, a, acquire);
at('20s', a, acquire);
at('35s', b, acquire);
claim.always('At most one worker trusts its lease.', () => !(hasLease(a) && hasLease(b)));
