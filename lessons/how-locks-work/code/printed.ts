// Generated from the files beside it by `npm run listings`.
import type { Printed } from '../../kit/code/listing.ts';

export const lockedSave: Printed = {
  lines: [
    {"text":"const copy = await report.read();","at":["appender:reading"]},
    {"text":"copy.lines.push(await buildLine());","at":["appender:editing"]},
    {"text":"const lock = await zk.lock('/lock');","at":["appender:waiting"]},
    {"text":"try {"},
    {"text":"  await report.save(copy);","at":["appender:saving"]},
    {"text":"} finally {"},
    {"text":"  await lock.release();","at":["appender:leaving"]},
    {"text":"}"},
  ],
};

export const locked: Printed = {
  lines: [
    {"text":"const lock = await zk.lock('/lock');","at":["appender:waiting"]},
    {"text":"try {"},
    {"text":"  const copy = await report.read();","at":["appender:reading"]},
    {"text":"  copy.lines.push(await buildLine());","at":["appender:editing"]},
    {"text":"  await report.save(copy);","at":["appender:saving"]},
    {"text":"} finally {"},
    {"text":"  await lock.release();","at":["appender:leaving"]},
    {"text":"}"},
  ],
};

export const unlocked: Printed = {
  lines: [
    {"text":"const copy = await report.read();","at":["appender:reading"]},
    {"text":"copy.lines.push(await buildLine());","at":["appender:editing"]},
    {"text":"await report.save(copy);","at":["appender:saving"]},
  ],
};

export const versioned: Printed = {
  lines: [
    {"text":"const lock = await zk.lock('/lock');","at":["appender:waiting"]},
    {"text":"try {"},
    {"text":"  const copy = await report.read();","at":["appender:reading"]},
    {"text":"  copy.lines.push(await buildLine());","at":["appender:editing"]},
    {"text":"  await report.save(copy, { ifVersion: copy.version });","at":["appender:saving"]},
    {"text":"} finally {"},
    {"text":"  await lock.release();","at":["appender:leaving"]},
    {"text":"}"},
  ],
};
