import { message, pack, ship, sleep, zk } from './app.js';

export async function fulfil() {
  // @at reader:reading @name read
  const { data, stat } = await zk.getData('/order');
  if (stat.version < message.version) {
    // @at reader:waiting @name sleep
    await sleep(200);
    return fulfil();
  }
  // @at reader:working
  const parcel = await pack(data);
  // @at reader:acted @name ship
  await ship(parcel);
}
