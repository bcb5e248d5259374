import { callService } from './app.js';

let state = 'closed';
let failures = 0;

export async function guardedCall() {
  if (state === 'open') {
    // @at breaker:open
    return { ok: false, error: 'refused' };
  }
  // @at breaker:closed @name call
  const result = await callService({ timeoutMs: 5000 });
  // It may have opened while we waited.
  if (state !== 'open') {
    failures = result.ok ? 0 : failures + 1;
    state = failures < 3 ? 'closed' : 'open';
  }
  return result;
}
