import { circuit, get, url } from './app.js';

// @name request
const request = () => get(url, { timeoutMs: 1000 });
let failures = 0;

export async function callService() {
  if (circuit.isOpen()) {
    // @at breaker:open @name refuse
    throw new Error('Refused by the breaker');
  }
  if (circuit.isHalfOpen()) {
    failures = 0;
    // @at breaker:halfOpen @name trial
    return circuit.trial(request, { calls: 4, mayFail: 1 });
  }
  try {
    // @at breaker:closed @name call
    const answer = await request();
    failures = 0;
    return answer;
  } catch (error) {
    // @at breaker:closed @name fail
    failures++;
    // @name limit
    if (failures >= 5) {
      // @at breaker:open @name open
      circuit.openFor(10_000);
    }
    throw error;
  }
}
