import { circuitBreaker, get, url } from './app.js';

// @name request
const request = () => get(url, { timeoutMs: 1000 });

// @at breaker:closed breaker:open breaker:halfOpen
export const callService = circuitBreaker(request, {
  windowMs: 10_000,
  failureShare: 40,
  slowShare: 50,
  slowMs: 1000,
  openForMs: { firstMs: 5000, factor: 2, maxMs: 10_000 },
});
