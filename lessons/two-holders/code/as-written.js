import { report, work, zk } from './app.js';

// @at lockHolder:waiting @name lock
const lock = await zk.lock('/report');
try {
  // @at lockHolder:calling.working lockHolder:calling.hanging
  const text = await work();
  // @at lockHolder:calling.writing @name write
  await report.write(text);
} finally {
  // @at lockHolder:leaving
  await lock.release();
}
