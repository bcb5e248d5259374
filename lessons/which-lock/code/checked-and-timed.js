import { build, report, service } from './app.js';

// @at lockHolder:waiting
const lock = await service.lock('report');
const signal = AbortSignal.any([
  lock.signal,
  // @name timeout
  AbortSignal.timeout(10_000),
]);
try {
  // @at lockHolder:calling.working lockHolder:calling.hanging
  const text = await build({ signal });
  // @at lockHolder:calling.writing @name save
  await report.save(text, { signal, ifHeld: lock });
  lock.stayIfLeader(); // Kubernetes only
} finally {
  // @at lockHolder:leaving
  await lock.release();
}
