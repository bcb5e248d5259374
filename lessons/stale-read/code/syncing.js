import { pack, ship, zk } from './app.js';

export async function fulfil() {
  // @at reader:syncing reader:refused
  await zk.sync('/order');
  // @at reader:reading reader:waiting @name read
  const { data } = await zk.getData('/order');
  // @at reader:working
  const parcel = await pack(data);
  // @at reader:acted @name ship
  await ship(parcel);
}
