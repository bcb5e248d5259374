/** The HTTP requests of somebody's own code. */
import { textOf } from '../trace/fields.ts';

/** @param outcome of a request, as in `settled`. */
export function httpStatusOf(outcome: unknown): number {
  if (textOf(outcome, 'type') === 'succeeded') return 200;
  return textOf(outcome, 'error') === 'throttled' ? 429 : 503;
}
