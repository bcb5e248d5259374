import { url } from './app.js';

export async function call({ timeoutMs }) {
  const signal = AbortSignal.timeout(timeoutMs);
  // @at retry:trying
  const response = await fetch(url, { signal });
  if (!response.ok) {
    throw new Error(`HTTP ${response.status}`);
  }
  return response.json();
}
