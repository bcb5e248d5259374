// Generated from the files beside it by `npm run listings`.
import type { Printed } from '../../kit/code/listing.ts';

export const cappedStock: Printed<'putBack'> = {
  lines: [
    {"text":"export function undo() {"},
    {"text":"  if (db.count < db.delivered) {"},
    {"text":"    db.count += 1;","name":"putBack"},
    {"text":"  }"},
    {"text":"}"},
    {"text":""},
    {"text":"export function take() {"},
    {"text":"  if (db.count === 0) {"},
    {"text":"    throw new Error('sold out');"},
    {"text":"  }"},
    {"text":"  db.count -= 1;"},
    {"text":"}"},
  ],
};

export const forgetfulStock: Printed<'putBack'> = {
  lines: [
    {"text":"export function undo(id) {"},
    {"text":"  if (db.taken.delete(id)) {"},
    {"text":"    db.count += 1;","name":"putBack"},
    {"text":"  }"},
    {"text":"}"},
    {"text":""},
    {"text":"export function take(id) {"},
    {"text":"  if (db.count === 0) {"},
    {"text":"    throw new Error('sold out');"},
    {"text":"  }"},
    {"text":"  db.count -= 1;"},
    {"text":"  db.taken.add(id);"},
    {"text":"}"},
  ],
};

export const idempotentStock: Printed<'putBack'> = {
  lines: [
    {"text":"export function undo(id) {"},
    {"text":"  if (!db.undone.has(id)) {"},
    {"text":"    db.count += 1;","name":"putBack"},
    {"text":"  }"},
    {"text":"  db.undone.add(id);"},
    {"text":"}"},
    {"text":""},
    {"text":"export function take() {"},
    {"text":"  if (db.count === 0) {"},
    {"text":"    throw new Error('sold out');"},
    {"text":"  }"},
    {"text":"  db.count -= 1;"},
    {"text":"}"},
  ],
};

export const orderOnce: Printed<'take'> = {
  lines: [
    {"text":"try {"},
    {"text":"  await stock.take(order.id, { timeoutMs: 2500 });","at":["order:taking"],"name":"take"},
    {"text":"  await bank.charge(order);","at":["order:paying"]},
    {"text":"} catch (error) {"},
    {"text":"  if (isDeclined(error) || isTakeTimeout(error)) {"},
    {"text":"    await stock.undo(order.id);","at":["order:undoing"]},
    {"text":"  }"},
    {"text":"  throw error;"},
    {"text":"}"},
  ],
};

export const order: Printed<'take'> = {
  lines: [
    {"text":"try {"},
    {"text":"  await stock.take(order.id, { timeoutMs: 2500 });","at":["order:taking"],"name":"take"},
    {"text":"  await bank.charge(order);","at":["order:paying"]},
    {"text":"} catch (error) {"},
    {"text":"  if (isDeclined(error) || isTakeTimeout(error)) {"},
    {"text":"    await retry(() => stock.undo(order.id));","at":["order:undoing"]},
    {"text":"  }"},
    {"text":"  throw error;"},
    {"text":"}"},
  ],
};

export const stock: Printed<'putBack'> = {
  lines: [
    {"text":"export function undo() {"},
    {"text":"  db.count += 1;","name":"putBack"},
    {"text":"}"},
    {"text":""},
    {"text":"export function take() {"},
    {"text":"  if (db.count === 0) {"},
    {"text":"    throw new Error('sold out');"},
    {"text":"  }"},
    {"text":"  db.count -= 1;"},
    {"text":"}"},
  ],
};

export const sureOrderOnce: Printed<'take'> = {
  lines: [
    {"text":"try {"},
    {"text":"  await stock.take(order.id, { timeoutMs: 2500 });","at":["order:taking"],"name":"take"},
    {"text":"  await bank.charge(order);","at":["order:paying"]},
    {"text":"} catch (error) {"},
    {"text":"  if (isDeclined(error)) {"},
    {"text":"    await stock.undo(order.id);","at":["order:undoing"]},
    {"text":"  }"},
    {"text":"  throw error;"},
    {"text":"}"},
  ],
};

export const sureOrder: Printed<'take'> = {
  lines: [
    {"text":"try {"},
    {"text":"  await stock.take(order.id, { timeoutMs: 2500 });","at":["order:taking"],"name":"take"},
    {"text":"  await bank.charge(order);","at":["order:paying"]},
    {"text":"} catch (error) {"},
    {"text":"  if (isDeclined(error)) {"},
    {"text":"    await retry(() => stock.undo(order.id));","at":["order:undoing"]},
    {"text":"  }"},
    {"text":"  throw error;"},
    {"text":"}"},
  ],
};

export const trackingStock: Printed<'putBack'> = {
  lines: [
    {"text":"export function undo(id) {"},
    {"text":"  if (db.taken.delete(id)) {"},
    {"text":"    db.count += 1;","name":"putBack"},
    {"text":"  }"},
    {"text":"  db.undone.add(id);"},
    {"text":"}"},
    {"text":""},
    {"text":"export function take(id) {"},
    {"text":"  if (db.count === 0 || db.undone.has(id)) {"},
    {"text":"    throw new Error('sold out');"},
    {"text":"  }"},
    {"text":"  db.count -= 1;"},
    {"text":"  db.taken.add(id);"},
    {"text":"}"},
  ],
};
