import { acquire, build, report } from './app.js';

// @at lockHolder:waiting @name acquire
const lease = await acquire({ renewMs: 7000 });
// @name deadline
const deadline = lease.answeredAt + 10_000;
// Each renewal restarts this timer.
const signal = lease.abortAt(deadline);
// After a good save, he keeps the lease.
try {
  // @at lockHolder:calling.working
  const text = await build({ signal });
  // @at lockHolder:calling.writing @name save
  await report.save(text, { signal });
} catch (error) {
  // @at lockHolder:leaving
  await lease.release();
  throw error;
}
