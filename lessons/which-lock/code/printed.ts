// Generated from the files beside it by `npm run listings`.
import type { Printed } from '../../kit/code/listing.ts';

export const asWritten: Printed<'save'> = {
  lines: [
    {"text":"const lock = await service.lock('report');","at":["lockHolder:waiting"]},
    {"text":"const signal = lock.signal;"},
    {"text":"try {"},
    {"text":"  const text = await build({ signal });","at":["lockHolder:calling.working","lockHolder:calling.hanging"]},
    {"text":"  await report.save(text, { signal });","at":["lockHolder:calling.writing"],"name":"save"},
    {"text":"  lock.stayIfLeader(); // Kubernetes only"},
    {"text":"} finally {"},
    {"text":"  await lock.release();","at":["lockHolder:leaving"]},
    {"text":"}"},
  ],
};

export const checkedAndTimed: Printed<'timeout' | 'save'> = {
  lines: [
    {"text":"const lock = await service.lock('report');","at":["lockHolder:waiting"]},
    {"text":"const signal = AbortSignal.any(["},
    {"text":"  lock.signal,"},
    {"text":"  AbortSignal.timeout(10_000),","name":"timeout"},
    {"text":"]);"},
    {"text":"try {"},
    {"text":"  const text = await build({ signal });","at":["lockHolder:calling.working","lockHolder:calling.hanging"]},
    {"text":"  await report.save(text, { signal, ifHeld: lock });","at":["lockHolder:calling.writing"],"name":"save"},
    {"text":"  lock.stayIfLeader(); // Kubernetes only"},
    {"text":"} finally {"},
    {"text":"  await lock.release();","at":["lockHolder:leaving"]},
    {"text":"}"},
  ],
};

export const checked: Printed<'save'> = {
  lines: [
    {"text":"const lock = await service.lock('report');","at":["lockHolder:waiting"]},
    {"text":"const signal = lock.signal;"},
    {"text":"try {"},
    {"text":"  const text = await build({ signal });","at":["lockHolder:calling.working","lockHolder:calling.hanging"]},
    {"text":"  await report.save(text, { signal, ifHeld: lock });","at":["lockHolder:calling.writing"],"name":"save"},
    {"text":"  lock.stayIfLeader(); // Kubernetes only"},
    {"text":"} finally {"},
    {"text":"  await lock.release();","at":["lockHolder:leaving"]},
    {"text":"}"},
  ],
};

export const guardedStore: Printed = {
  lines: [
    {"text":"// The service runs this and the write as one step."},
    {"text":"export function accepts(writer) {"},
    {"text":"  return writer === granted.holder;"},
    {"text":"}"},
  ],
};

export const storage: Printed = {
  lines: [
    {"text":"let highest = 0;"},
    {"text":""},
    {"text":"export function accepts(token) {"},
    {"text":"  if (token < highest) {"},
    {"text":"    return false;"},
    {"text":"  }"},
    {"text":"  highest = token;"},
    {"text":"  return true;"},
    {"text":"}"},
  ],
};

export const timed: Printed<'timeout' | 'save'> = {
  lines: [
    {"text":"const lock = await service.lock('report');","at":["lockHolder:waiting"]},
    {"text":"const signal = AbortSignal.any(["},
    {"text":"  lock.signal,"},
    {"text":"  AbortSignal.timeout(10_000),","name":"timeout"},
    {"text":"]);"},
    {"text":"try {"},
    {"text":"  const text = await build({ signal });","at":["lockHolder:calling.working","lockHolder:calling.hanging"]},
    {"text":"  await report.save(text, { signal });","at":["lockHolder:calling.writing"],"name":"save"},
    {"text":"  lock.stayIfLeader(); // Kubernetes only"},
    {"text":"} finally {"},
    {"text":"  await lock.release();","at":["lockHolder:leaving"]},
    {"text":"}"},
  ],
};
