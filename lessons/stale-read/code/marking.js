import {
  isShipped,
  pack,
  ship,
  shipped,
  zk,
} from './app.js';

export async function fulfil() {
  // @at reader:reading reader:waiting @name read
  const { data, stat } = await zk.getData('/order');
  if (isShipped(data)) {
    return;
  }
  // @at reader:working
  const parcel = await pack(data);
  try {
    // @at reader:marking
    await zk.setData('/order', shipped(data), stat.version);
  } catch (error) {
    if (error.name === 'BadVersion') {
      return fulfil(); // The order has changed.
    }
    throw error;
  }
  // @at reader:acted @name ship
  await ship(parcel);
}
