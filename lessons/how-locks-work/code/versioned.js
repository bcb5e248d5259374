import { buildLine, report, zk } from './app.js';

// @at appender:waiting
const lock = await zk.lock('/lock');
try {
  // @at appender:reading
  const copy = await report.read();
  // @at appender:editing
  copy.lines.push(await buildLine());
  // @at appender:saving
  await report.save(copy, { ifVersion: copy.version });
} finally {
  // @at appender:leaving
  await lock.release();
}
