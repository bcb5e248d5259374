import { build, save, stopWork, zk } from './app.js';

// @at lockHolder:waiting
const lock = await zk.lock('/lock');
zk.on('expired', stopWork);
try {
  // @at lockHolder:calling.working lockHolder:calling.hanging @name build
  const report = await build();
  // @at lockHolder:calling.writing @name save
  await save(report);
} finally {
  // @at lockHolder:leaving
  await lock.release();
}
