import { addresses, refuse, tellBo, zk } from './app.js';

// @at writer:creating @name create
await zk.create('/order', 'Elm St');
let seen = 0;
// @at writer:resting
for await (const address of addresses) {
  try {
    // @at writer:writing @name write
    const stat = await zk.setData('/order', address, seen);
    seen = stat.version;
    // @at writer:telling @name tell
    setTimeout(tellBo, 400, stat.version);
  } catch (error) {
    refuse(address, error);
  }
}
