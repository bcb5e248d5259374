// An open breaker that allows a trial call every 10 s
const openMs = 10_000;
const browser = participant('Browser');
const shop = participant('Shop', {
  isOpen: true,
  trialAt: 0,
  trials: [],
  async 'GET /product'() {
    if (this.isOpen) {
      if (Date.now() < this.trialAt) return 'no reviews';
      this.trials.push(Date.now());
      note('Allows a trial call');
    }
    try {
      const found = await timeout('2s', () => reviews.list());
      this.isOpen = false;
      return found;
    } catch {
      this.isOpen = true;
      this.trialAt = Date.now() + openMs;
      return 'no reviews';
    }
  },
});
const reviews = participant('Reviews', {
  async list() {
    await sleep('1s');
    throw '503 overloaded';
  },
});

for (const time of [0, 5000, 15_000]) at(time, browser, () => shop['GET /product']());
claim.always('Trial calls are at least 10 s apart.', () =>
  shop.trials.every((time, n) => n === 0 || time - shop.trials[n - 1] >= openMs),
);
