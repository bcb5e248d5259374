import { build, report, service } from './app.js';

// @at lockHolder:waiting
const lock = await service.lock('report');
const signal = lock.signal;
try {
  // @at lockHolder:calling.working lockHolder:calling.hanging
  const text = await build({ signal });
  // @at lockHolder:calling.writing @name save
  await report.save(text, { signal });
  lock.stayIfLeader(); // Kubernetes only
} finally {
  // @at lockHolder:leaving
  await lock.release();
}
