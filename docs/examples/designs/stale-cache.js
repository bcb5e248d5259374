// A cache that is cleared after each write
const reader = participant('Product page');
const cache = store('Cache');
const db = participant('Database', {
  price: 10,
  'SELECT price'() {
    return this.price;
  },
  'UPDATE price = ?'(price) {
    this.price = price;
  },
});
const editor = participant('Editor', { isDone: false });

at(0, reader, async () => {
  if (await cache.get('price')) return;
  const price = await db['SELECT price']();
  await cache.set('price', price);
});
at('2s', editor, async (me) => {
  await db['UPDATE price = ?'](12);
  await cache.del('price');
  me.isDone = true;
});
claim.always('After the edit, the old price is never cached.', () => !editor.isDone || cache.get('price') !== 10);
