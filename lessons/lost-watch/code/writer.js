import { prices, zk } from './app.js';

// @at writer:creating
await zk.create('/price', '$20');
// @at writer:resting writer:telling
for await (const price of prices) {
  // @at writer:writing @name write
  await zk.setData('/price', price);
}
