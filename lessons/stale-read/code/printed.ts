// Generated from the files beside it by `npm run listings`.
import type { Printed } from '../../kit/code/listing.ts';

export const asWritten: Printed<'read' | 'ship'> = {
  lines: [
    {"text":"export async function fulfil() {"},
    {"text":"  const { data } = await zk.getData('/order');","at":["reader:reading","reader:waiting"],"name":"read"},
    {"text":"  const parcel = await pack(data);","at":["reader:working"]},
    {"text":"  await ship(parcel);","at":["reader:acted"],"name":"ship"},
    {"text":"}"},
  ],
};

export const marking: Printed<'read' | 'ship'> = {
  lines: [
    {"text":"export async function fulfil() {"},
    {"text":"  const { data, stat } = await zk.getData('/order');","at":["reader:reading","reader:waiting"],"name":"read"},
    {"text":"  if (isShipped(data)) {"},
    {"text":"    return;"},
    {"text":"  }"},
    {"text":"  const parcel = await pack(data);","at":["reader:working"]},
    {"text":"  try {"},
    {"text":"    await zk.setData('/order', shipped(data), stat.version);","at":["reader:marking"]},
    {"text":"  } catch (error) {"},
    {"text":"    if (error.name === 'BadVersion') {"},
    {"text":"      return fulfil(); // The order has changed."},
    {"text":"    }"},
    {"text":"    throw error;"},
    {"text":"  }"},
    {"text":"  await ship(parcel);","at":["reader:acted"],"name":"ship"},
    {"text":"}"},
  ],
};

export const rereading: Printed<'read' | 'sleep' | 'ship'> = {
  lines: [
    {"text":"export async function fulfil() {"},
    {"text":"  const { data, stat } = await zk.getData('/order');","at":["reader:reading"],"name":"read"},
    {"text":"  if (stat.version < message.version) {"},
    {"text":"    await sleep(200);","at":["reader:waiting"],"name":"sleep"},
    {"text":"    return fulfil();"},
    {"text":"  }"},
    {"text":"  const parcel = await pack(data);","at":["reader:working"]},
    {"text":"  await ship(parcel);","at":["reader:acted"],"name":"ship"},
    {"text":"}"},
  ],
};

export const sleeping: Printed<'sleep' | 'read' | 'ship'> = {
  lines: [
    {"text":"export async function fulfil() {"},
    {"text":"  await sleep(1000);","at":["reader:waiting"],"name":"sleep"},
    {"text":"  const { data } = await zk.getData('/order');","at":["reader:reading"],"name":"read"},
    {"text":"  const parcel = await pack(data);","at":["reader:working"]},
    {"text":"  await ship(parcel);","at":["reader:acted"],"name":"ship"},
    {"text":"}"},
  ],
};

export const syncing: Printed<'read' | 'ship'> = {
  lines: [
    {"text":"export async function fulfil() {"},
    {"text":"  await zk.sync('/order');","at":["reader:syncing","reader:refused"]},
    {"text":"  const { data } = await zk.getData('/order');","at":["reader:reading","reader:waiting"],"name":"read"},
    {"text":"  const parcel = await pack(data);","at":["reader:working"]},
    {"text":"  await ship(parcel);","at":["reader:acted"],"name":"ship"},
    {"text":"}"},
  ],
};

export const writer: Printed<'create' | 'write' | 'tell'> = {
  lines: [
    {"text":"await zk.create('/order', 'Elm St');","at":["writer:creating"],"name":"create"},
    {"text":"let seen = 0;"},
    {"text":"for await (const address of addresses) {","at":["writer:resting"]},
    {"text":"  try {"},
    {"text":"    const stat = await zk.setData('/order', address, seen);","at":["writer:writing"],"name":"write"},
    {"text":"    seen = stat.version;"},
    {"text":"    setTimeout(tellBo, 400, stat.version);","at":["writer:telling"],"name":"tell"},
    {"text":"  } catch (error) {"},
    {"text":"    refuse(address, error);"},
    {"text":"  }"},
    {"text":"}"},
  ],
};
