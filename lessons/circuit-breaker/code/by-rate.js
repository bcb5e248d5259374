import { circuit, get, SlidingWindow, url } from './app.js';

// @name request
const request = () => get(url, { timeoutMs: 1000 });
const recent = new SlidingWindow(10_000);

export async function callService() {
  if (circuit.isOpen()) {
    // @at breaker:open @name refuse
    throw new Error('Refused by the breaker');
  }
  if (circuit.isHalfOpen()) {
    recent.clear();
    // @at breaker:halfOpen @name trial
    return circuit.trial(request, { calls: 4, mayFail: 1 });
  }
  try {
    // @at breaker:closed @name call
    const answer = await request();
    recent.add('answer');
    return answer;
  } catch (error) {
    // @at breaker:closed @name fail
    recent.add('failure');
    if (recent.size >= 10 && recent.failureRate >= 0.4) {
      // @at breaker:open @name open
      circuit.openFor(10_000);
    }
    throw error;
  }
}
