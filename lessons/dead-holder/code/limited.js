import { build, save, stopWork, zk } from './app.js';

// @at lockHolder:waiting
const lock = await zk.lock('/lock');
zk.on('expired', stopWork);
try {
  // @name limit
  const signal = AbortSignal.timeout(20_000);
  // @at lockHolder:calling.working lockHolder:calling.hanging
  const report = await build({ signal });
  // @at lockHolder:calling.writing @name save
  await save(report, { signal });
} finally {
  // @at lockHolder:leaving
  await lock.release();
}
