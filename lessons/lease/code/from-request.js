import { acquire, build, report } from './app.js';

// @at lockHolder:waiting @name acquire
const lease = await acquire({ renewMs: 7000 });
// @name deadline
const deadline = lease.askedAt + 9800;
// Each renewal restarts this timer.
const signal = lease.abortAt(deadline);
try {
  // @name loop
  for (let n = 0; n < 20; n++) {
    // @at lockHolder:calling.working
    const text = await build({ signal });
    // @at lockHolder:calling.writing @name save
    await report.save(text, { signal });
  }
} finally {
  // @at lockHolder:leaving
  await lease.release();
}
