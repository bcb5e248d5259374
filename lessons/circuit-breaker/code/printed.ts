// Generated from the files beside it by `npm run listings`.
import type { Printed } from '../../kit/code/listing.ts';

export const byRate: Printed<'request' | 'refuse' | 'trial' | 'call' | 'fail' | 'open'> = {
  lines: [
    {"text":"const request = () => get(url, { timeoutMs: 1000 });","name":"request"},
    {"text":"const recent = new SlidingWindow(10_000);"},
    {"text":""},
    {"text":"export async function callService() {"},
    {"text":"  if (circuit.isOpen()) {"},
    {"text":"    throw new Error('Refused by the breaker');","at":["breaker:open"],"name":"refuse"},
    {"text":"  }"},
    {"text":"  if (circuit.isHalfOpen()) {"},
    {"text":"    recent.clear();"},
    {"text":"    return circuit.trial(request, { calls: 4, mayFail: 1 });","at":["breaker:halfOpen"],"name":"trial"},
    {"text":"  }"},
    {"text":"  try {"},
    {"text":"    const answer = await request();","at":["breaker:closed"],"name":"call"},
    {"text":"    recent.add('answer');"},
    {"text":"    return answer;"},
    {"text":"  } catch (error) {"},
    {"text":"    recent.add('failure');","at":["breaker:closed"],"name":"fail"},
    {"text":"    if (recent.size >= 10 && recent.failureRate >= 0.4) {"},
    {"text":"      circuit.openFor(10_000);","at":["breaker:open"],"name":"open"},
    {"text":"    }"},
    {"text":"    throw error;"},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const cockatiel: Printed<'request' | 'limit' | 'open'> = {
  lines: [
    {"text":"const request = () => get(url, { timeoutMs: 1000 });","name":"request"},
    {"text":""},
    {"text":"export const callService = circuitBreaker(request, {","at":["breaker:closed","breaker:open","breaker:halfOpen"]},
    {"text":"  rules: cockatielConsecutive({"},
    {"text":"    threshold: 5,","name":"limit"},
    {"text":"    halfOpenAfterMs: 30_000,","name":"open"},
    {"text":"  }),"},
    {"text":"});"},
  ],
};

export const counting: Printed<'request' | 'refuse' | 'trial' | 'call' | 'fail' | 'limit' | 'open'> = {
  lines: [
    {"text":"const request = () => get(url, { timeoutMs: 1000 });","name":"request"},
    {"text":"let failures = 0;"},
    {"text":""},
    {"text":"export async function callService() {"},
    {"text":"  if (circuit.isOpen()) {"},
    {"text":"    throw new Error('Refused by the breaker');","at":["breaker:open"],"name":"refuse"},
    {"text":"  }"},
    {"text":"  if (circuit.isHalfOpen()) {"},
    {"text":"    failures = 0;"},
    {"text":"    return circuit.trial(request, { calls: 4, mayFail: 1 });","at":["breaker:halfOpen"],"name":"trial"},
    {"text":"  }"},
    {"text":"  try {"},
    {"text":"    const answer = await request();","at":["breaker:closed"],"name":"call"},
    {"text":"    return answer;"},
    {"text":"  } catch (error) {"},
    {"text":"    failures++;","at":["breaker:closed"],"name":"fail"},
    {"text":"    if (failures >= 5) {","name":"limit"},
    {"text":"      circuit.openFor(10_000);","at":["breaker:open"],"name":"open"},
    {"text":"    }"},
    {"text":"    throw error;"},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const fallback: Printed = {
  lines: [
    {"text":"export function callOrUseCache() {"},
    {"text":"  return callService().catch(lastGoodAnswer);"},
    {"text":"}"},
  ],
};

export const inARow: Printed<'request' | 'refuse' | 'trial' | 'call' | 'fail' | 'limit' | 'open'> = {
  lines: [
    {"text":"const request = () => get(url, { timeoutMs: 1000 });","name":"request"},
    {"text":"let failures = 0;"},
    {"text":""},
    {"text":"export async function callService() {"},
    {"text":"  if (circuit.isOpen()) {"},
    {"text":"    throw new Error('Refused by the breaker');","at":["breaker:open"],"name":"refuse"},
    {"text":"  }"},
    {"text":"  if (circuit.isHalfOpen()) {"},
    {"text":"    failures = 0;"},
    {"text":"    return circuit.trial(request, { calls: 4, mayFail: 1 });","at":["breaker:halfOpen"],"name":"trial"},
    {"text":"  }"},
    {"text":"  try {"},
    {"text":"    const answer = await request();","at":["breaker:closed"],"name":"call"},
    {"text":"    failures = 0;"},
    {"text":"    return answer;"},
    {"text":"  } catch (error) {"},
    {"text":"    failures++;","at":["breaker:closed"],"name":"fail"},
    {"text":"    if (failures >= 5) {","name":"limit"},
    {"text":"      circuit.openFor(10_000);","at":["breaker:open"],"name":"open"},
    {"text":"    }"},
    {"text":"    throw error;"},
    {"text":"  }"},
    {"text":"}"},
  ],
};

export const slowCalls: Printed<'request'> = {
  lines: [
    {"text":"const request = () => get(url, { timeoutMs: 1000 });","name":"request"},
    {"text":""},
    {"text":"export const callService = circuitBreaker(request, {","at":["breaker:closed","breaker:open","breaker:halfOpen"]},
    {"text":"  windowMs: 10_000,"},
    {"text":"  failureShare: 40,"},
    {"text":"  slowShare: 50,"},
    {"text":"  slowMs: 1000,"},
    {"text":"  openForMs: { firstMs: 5000, factor: 2, maxMs: 10_000 },"},
    {"text":"});"},
  ],
};
