// An idempotency handler
const shop = participant('Shop');
const redis = store('Redis');
const api = participant('Payments API', {
  async pay(key) {
    const saved = await redis.get(key);
    if (saved) return saved;
    const receipt = await bank.charge('$40');
    await redis.set(key, receipt, { ttl: '1h' });
    return receipt;
  },
});
const bank = participant('Bank', {
  charges: 0,
  charge() {
    this.charges += 1;
    return `receipt ${this.charges}`;
  },
});

at(0, shop, () => api.pay('order-17'));
at('2s', shop, async () => {
  note('The customer clicks again');
  await api.pay('order-17');
});
claim.always('The card is charged at most once.', () => bank.charges <= 1);
