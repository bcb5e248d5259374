// Generated from the files beside it by `npm run listings`.
import type { Printed } from '../../kit/code/listing.ts';

export const boFenced: Printed<'acquire' | 'deadline' | 'token' | 'save'> = {
  lines: [
    {"text":"const lease = await acquire({ renewMs: 7000 });","at":["lockHolder:waiting"],"name":"acquire"},
    {"text":"const deadline = lease.askedAt + 9800;","name":"deadline"},
    {"text":"// Each renewal restarts this timer."},
    {"text":"const signal = lease.abortAt(deadline);"},
    {"text":"// After a good save, he keeps the lease."},
    {"text":"try {"},
    {"text":"  // Take the token before the work begins."},
    {"text":"  const { token } = lease;","name":"token"},
    {"text":"  const text = await build({ signal });","at":["lockHolder:calling.working"]},
    {"text":"  await report.save(text, { signal, token });","at":["lockHolder:calling.writing"],"name":"save"},
    {"text":"} catch (error) {"},
    {"text":"  await lease.release();","at":["lockHolder:leaving"]},
    {"text":"  throw error;"},
    {"text":"}"},
  ],
};

export const boFromAnswer: Printed<'acquire' | 'deadline' | 'save'> = {
  lines: [
    {"text":"const lease = await acquire({ renewMs: 7000 });","at":["lockHolder:waiting"],"name":"acquire"},
    {"text":"const deadline = lease.answeredAt + 10_000;","name":"deadline"},
    {"text":"// Each renewal restarts this timer."},
    {"text":"const signal = lease.abortAt(deadline);"},
    {"text":"// After a good save, he keeps the lease."},
    {"text":"try {"},
    {"text":"  const text = await build({ signal });","at":["lockHolder:calling.working"]},
    {"text":"  await report.save(text, { signal });","at":["lockHolder:calling.writing"],"name":"save"},
    {"text":"} catch (error) {"},
    {"text":"  await lease.release();","at":["lockHolder:leaving"]},
    {"text":"  throw error;"},
    {"text":"}"},
  ],
};

export const boFromRequest: Printed<'acquire' | 'deadline' | 'save'> = {
  lines: [
    {"text":"const lease = await acquire({ renewMs: 7000 });","at":["lockHolder:waiting"],"name":"acquire"},
    {"text":"const deadline = lease.askedAt + 9800;","name":"deadline"},
    {"text":"// Each renewal restarts this timer."},
    {"text":"const signal = lease.abortAt(deadline);"},
    {"text":"// After a good save, he keeps the lease."},
    {"text":"try {"},
    {"text":"  const text = await build({ signal });","at":["lockHolder:calling.working"]},
    {"text":"  await report.save(text, { signal });","at":["lockHolder:calling.writing"],"name":"save"},
    {"text":"} catch (error) {"},
    {"text":"  await lease.release();","at":["lockHolder:leaving"]},
    {"text":"  throw error;"},
    {"text":"}"},
  ],
};

export const boTokenOnly: Printed<'acquire' | 'deadline' | 'token' | 'save'> = {
  lines: [
    {"text":"const lease = await acquire({ renewMs: 7000 });","at":["lockHolder:waiting"],"name":"acquire"},
    {"text":"const deadline = lease.answeredAt + 10_000;","name":"deadline"},
    {"text":"// Each renewal restarts this timer."},
    {"text":"const signal = lease.abortAt(deadline);"},
    {"text":"// After a good save, he keeps the lease."},
    {"text":"try {"},
    {"text":"  // Take the token before the work begins."},
    {"text":"  const { token } = lease;","name":"token"},
    {"text":"  const text = await build({ signal });","at":["lockHolder:calling.working"]},
    {"text":"  await report.save(text, { signal, token });","at":["lockHolder:calling.writing"],"name":"save"},
    {"text":"} catch (error) {"},
    {"text":"  await lease.release();","at":["lockHolder:leaving"]},
    {"text":"  throw error;"},
    {"text":"}"},
  ],
};

export const checking: Printed<'acquire' | 'deadline' | 'loop' | 'save'> = {
  lines: [
    {"text":"const lease = await acquire({ renewMs: 7000 });","at":["checkingHolder:waiting"],"name":"acquire"},
    {"text":"const deadline = lease.askedAt + 9800;","name":"deadline"},
    {"text":"// Each renewal restarts this timer."},
    {"text":"const signal = lease.abortAt(deadline);"},
    {"text":"try {"},
    {"text":"  for (let n = 0; n < 20; n++) {","name":"loop"},
    {"text":"    const text = await build({ signal });","at":["checkingHolder:calling.working"]},
    {"text":"    if (!lease.hasTimeLeft()) {","at":["checkingHolder:calling.checking"]},
    {"text":"      break;"},
    {"text":"    }"},
    {"text":"    await report.save(text, { signal });","at":["checkingHolder:calling.sending","checkingHolder:calling.writing"],"name":"save"},
    {"text":"  }"},
    {"text":"} finally {"},
    {"text":"  await lease.release();","at":["checkingHolder:leaving"]},
    {"text":"}"},
  ],
};

export const fenced: Printed<'acquire' | 'deadline' | 'loop' | 'token' | 'save'> = {
  lines: [
    {"text":"const lease = await acquire({ renewMs: 7000 });","at":["lockHolder:waiting"],"name":"acquire"},
    {"text":"const deadline = lease.askedAt + 9800;","name":"deadline"},
    {"text":"// Each renewal restarts this timer."},
    {"text":"const signal = lease.abortAt(deadline);"},
    {"text":"try {"},
    {"text":"  for (let n = 0; n < 20; n++) {","name":"loop"},
    {"text":"    // Take the token before the work begins."},
    {"text":"    const { token } = lease;","name":"token"},
    {"text":"    const text = await build({ signal });","at":["lockHolder:calling.working"]},
    {"text":"    await report.save(text, { signal, token });","at":["lockHolder:calling.writing"],"name":"save"},
    {"text":"  }"},
    {"text":"} finally {"},
    {"text":"  await lease.release();","at":["lockHolder:leaving"]},
    {"text":"}"},
  ],
};

export const fromAnswer: Printed<'acquire' | 'deadline' | 'loop' | 'save'> = {
  lines: [
    {"text":"const lease = await acquire({ renewMs: 7000 });","at":["lockHolder:waiting"],"name":"acquire"},
    {"text":"const deadline = lease.answeredAt + 10_000;","name":"deadline"},
    {"text":"// Each renewal restarts this timer."},
    {"text":"const signal = lease.abortAt(deadline);"},
    {"text":"try {"},
    {"text":"  for (let n = 0; n < 20; n++) {","name":"loop"},
    {"text":"    const text = await build({ signal });","at":["lockHolder:calling.working"]},
    {"text":"    await report.save(text, { signal });","at":["lockHolder:calling.writing"],"name":"save"},
    {"text":"  }"},
    {"text":"} finally {"},
    {"text":"  await lease.release();","at":["lockHolder:leaving"]},
    {"text":"}"},
  ],
};

export const fromRequest: Printed<'acquire' | 'deadline' | 'loop' | 'save'> = {
  lines: [
    {"text":"const lease = await acquire({ renewMs: 7000 });","at":["lockHolder:waiting"],"name":"acquire"},
    {"text":"const deadline = lease.askedAt + 9800;","name":"deadline"},
    {"text":"// Each renewal restarts this timer."},
    {"text":"const signal = lease.abortAt(deadline);"},
    {"text":"try {"},
    {"text":"  for (let n = 0; n < 20; n++) {","name":"loop"},
    {"text":"    const text = await build({ signal });","at":["lockHolder:calling.working"]},
    {"text":"    await report.save(text, { signal });","at":["lockHolder:calling.writing"],"name":"save"},
    {"text":"  }"},
    {"text":"} finally {"},
    {"text":"  await lease.release();","at":["lockHolder:leaving"]},
    {"text":"}"},
  ],
};

export const plainLock: Printed<'loop'> = {
  lines: [
    {"text":"for (let n = 0; n < 8; n++) {","name":"loop"},
    {"text":"  const lock = await acquire();","at":["lockHolder:waiting"]},
    {"text":"  try {"},
    {"text":"    const text = await build();","at":["lockHolder:calling.working"]},
    {"text":"    await report.save(text);","at":["lockHolder:calling.writing"]},
    {"text":"  } finally {"},
    {"text":"    await lock.release();","at":["lockHolder:leaving"]},
    {"text":"  }"},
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

export const tokenOnly: Printed<'acquire' | 'deadline' | 'loop' | 'token' | 'save'> = {
  lines: [
    {"text":"const lease = await acquire({ renewMs: 7000 });","at":["lockHolder:waiting"],"name":"acquire"},
    {"text":"const deadline = lease.answeredAt + 10_000;","name":"deadline"},
    {"text":"// Each renewal restarts this timer."},
    {"text":"const signal = lease.abortAt(deadline);"},
    {"text":"try {"},
    {"text":"  for (let n = 0; n < 20; n++) {","name":"loop"},
    {"text":"    // Take the token before the work begins."},
    {"text":"    const { token } = lease;","name":"token"},
    {"text":"    const text = await build({ signal });","at":["lockHolder:calling.working"]},
    {"text":"    await report.save(text, { signal, token });","at":["lockHolder:calling.writing"],"name":"save"},
    {"text":"  }"},
    {"text":"} finally {"},
    {"text":"  await lease.release();","at":["lockHolder:leaving"]},
    {"text":"}"},
  ],
};
