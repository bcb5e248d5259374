import { pack, ship, sleep, zk } from './app.js';

export async function fulfil() {
  // @at reader:waiting @name sleep
  await sleep(1000);
  // @at reader:reading @name read
  const { data } = await zk.getData('/order');
  // @at reader:working
  const parcel = await pack(data);
  // @at reader:acted @name ship
  await ship(parcel);
}
