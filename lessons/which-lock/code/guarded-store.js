import { granted } from './app.js';

// The service runs this and the write as one step.
export function accepts(writer) {
  return writer === granted.holder;
}
