// Generated from the files beside it by `npm run listings`.
import type { Printed } from '../../kit/code/listing.ts';

export const asWritten: Printed<'build' | 'save'> = {
  lines: [
    {"text":"const lock = await zk.lock('/lock');","at":["lockHolder:waiting"]},
    {"text":"zk.on('expired', stopWork);"},
    {"text":"try {"},
    {"text":"  const report = await build();","at":["lockHolder:calling.working","lockHolder:calling.hanging"],"name":"build"},
    {"text":"  await save(report);","at":["lockHolder:calling.writing"],"name":"save"},
    {"text":"} finally {"},
    {"text":"  await lock.release();","at":["lockHolder:leaving"]},
    {"text":"}"},
  ],
};

export const impatientLimited: Printed<'patience' | 'limit' | 'save'> = {
  lines: [
    {"text":"const lock = await zk.lock('/lock', {","at":["lockHolder:waiting"]},
    {"text":"  signal: AbortSignal.timeout(20_000),","name":"patience"},
    {"text":"});"},
    {"text":"zk.on('expired', stopWork);"},
    {"text":"try {"},
    {"text":"  const signal = AbortSignal.timeout(20_000);","name":"limit"},
    {"text":"  const report = await build({ signal });","at":["lockHolder:calling.working","lockHolder:calling.hanging"]},
    {"text":"  await save(report, { signal });","at":["lockHolder:calling.writing"],"name":"save"},
    {"text":"} finally {"},
    {"text":"  await lock.release();","at":["lockHolder:leaving"]},
    {"text":"}"},
  ],
};

export const impatient: Printed<'patience' | 'build' | 'save'> = {
  lines: [
    {"text":"const lock = await zk.lock('/lock', {","at":["lockHolder:waiting"]},
    {"text":"  signal: AbortSignal.timeout(20_000),","name":"patience"},
    {"text":"});"},
    {"text":"zk.on('expired', stopWork);"},
    {"text":"try {"},
    {"text":"  const report = await build();","at":["lockHolder:calling.working","lockHolder:calling.hanging"],"name":"build"},
    {"text":"  await save(report);","at":["lockHolder:calling.writing"],"name":"save"},
    {"text":"} finally {"},
    {"text":"  await lock.release();","at":["lockHolder:leaving"]},
    {"text":"}"},
  ],
};

export const limited: Printed<'limit' | 'save'> = {
  lines: [
    {"text":"const lock = await zk.lock('/lock');","at":["lockHolder:waiting"]},
    {"text":"zk.on('expired', stopWork);"},
    {"text":"try {"},
    {"text":"  const signal = AbortSignal.timeout(20_000);","name":"limit"},
    {"text":"  const report = await build({ signal });","at":["lockHolder:calling.working","lockHolder:calling.hanging"]},
    {"text":"  await save(report, { signal });","at":["lockHolder:calling.writing"],"name":"save"},
    {"text":"} finally {"},
    {"text":"  await lock.release();","at":["lockHolder:leaving"]},
    {"text":"}"},
  ],
};
