import { acquire, build, report } from './app.js';

// @name loop
for (let n = 0; n < 8; n++) {
  // @at lockHolder:waiting
  const lock = await acquire();
  try {
    // @at lockHolder:calling.working
    const text = await build();
    // @at lockHolder:calling.writing
    await report.save(text);
  } finally {
    // @at lockHolder:leaving
    await lock.release();
  }
}
