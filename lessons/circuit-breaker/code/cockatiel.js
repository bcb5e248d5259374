import {
  circuitBreaker,
  cockatielConsecutive,
  get,
  url,
} from './app.js';

// @name request
const request = () => get(url, { timeoutMs: 1000 });

// @at breaker:closed breaker:open breaker:halfOpen
export const callService = circuitBreaker(request, {
  rules: cockatielConsecutive({
    // @name limit
    threshold: 5,
    // @name open
    halfOpenAfterMs: 30_000,
  }),
});
