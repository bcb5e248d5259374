// Generated from the files beside it by `npm run listings`.
import type { Printed } from '../../kit/code/listing.ts';

export const recovering: Printed<'call' | 'pause'> = {
  lines: [
    {"text":"let state = 'closed';"},
    {"text":"let failures = 0;"},
    {"text":""},
    {"text":"export async function guardedCall() {"},
    {"text":"  if (state === 'half-open') {"},
    {"text":"    state = 'trial'; // Only this call passes.","at":["breaker:halfOpen"]},
    {"text":"  } else if (state !== 'closed') {"},
    {"text":"    return { ok: false, error: 'refused' };","at":["breaker:open"]},
    {"text":"  }"},
    {"text":"  const result = await callService({ timeoutMs: 5000 });","at":["breaker:closed"],"name":"call"},
    {"text":"  // It may have opened while we waited."},
    {"text":"  if (state !== 'open') {"},
    {"text":"    failures = result.ok ? 0 : failures + 1;"},
    {"text":"    state = failures < 3 ? 'closed' : 'open';"},
    {"text":"    if (state === 'open') {"},
    {"text":"      setTimeout(() => (state = 'half-open'), 6000);","name":"pause"},
    {"text":"    }"},
    {"text":"  }"},
    {"text":"  return result;"},
    {"text":"}"},
  ],
};

export const tripping: Printed<'call'> = {
  lines: [
    {"text":"let state = 'closed';"},
    {"text":"let failures = 0;"},
    {"text":""},
    {"text":"export async function guardedCall() {"},
    {"text":"  if (state === 'open') {"},
    {"text":"    return { ok: false, error: 'refused' };","at":["breaker:open"]},
    {"text":"  }"},
    {"text":"  const result = await callService({ timeoutMs: 5000 });","at":["breaker:closed"],"name":"call"},
    {"text":"  // It may have opened while we waited."},
    {"text":"  if (state !== 'open') {"},
    {"text":"    failures = result.ok ? 0 : failures + 1;"},
    {"text":"    state = failures < 3 ? 'closed' : 'open';"},
    {"text":"  }"},
    {"text":"  return result;"},
    {"text":"}"},
  ],
};

export const unguarded: Printed<'call'> = {
  lines: [
    {"text":"export function homePage() {"},
    {"text":"  return render('home');"},
    {"text":"}"},
    {"text":""},
    {"text":"export async function reviewsPage() {"},
    {"text":"  const result = await callService({ timeoutMs: 5000 });","at":["callTimeout:reading"],"name":"call"},
    {"text":"  return render(result.ok ? 'reviews' : 'sorry', result);"},
    {"text":"}"},
  ],
};
