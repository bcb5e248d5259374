import * as v from 'valibot';
import { refuse } from '../../wire/argument-error.ts';
import { checkOptions, numberThat, oneOf, strictOptions, type EntriesOf } from '../../wire/check-options.ts';
import type { ServiceRequest } from '../request-log.ts';

/** Called once a run, to create clients, breakers and queues. Returns what makes one call, and rejects if the call fails. */
export type CreateCaller = (service: { url: string }) => MakeCall | Promise<MakeCall>;
type MakeCall = (call: { caller: string }) => unknown;

const losses = ['silence', 'reset', 'stall', 'cut'] as const;
export type LostAs = (typeof losses)[number];

export const isLostAs = (value: unknown): value is LostAs => losses.includes(value as LostAs);
export const resetsConnection = (lostAs: LostAs | undefined): boolean => lostAs === 'reset' || lostAs === 'cut';

/** The options of {@link tryCalls}. */
export interface TryCallsOptions {
  /**
   * Seeds the latencies and the random faults. In `tryCalls`, it also seeds your code's random numbers. Without this
   * option, the seed is 7, and `tryCalls` tries a random fault under other seeds too.
   */
  seed?: number;
  /**
   * Looks for the smallest fault that breaks your code. If you set `lostAs`, the search loses messages only in that way.
   *
   * @default `false`
   */
  search?: boolean;
  /**
   * The JSON body of a success, or a function that makes it from a {@link ServiceRequest}. By default, or if the function
   * returns `undefined`, the body has only an `id`. The function is called for every request of every run, even one that
   * a fault then fails, so it should depend only on the request. If it throws or is `async`, the run is not tested.
   */
  // Equivalent to `unknown`, which would leave the function's parameter without a type.
  // oxlint-disable-next-line typescript/no-empty-object-type
  answer?: ((request: ServiceRequest) => unknown) | {} | null | undefined;
  /**
   * The pieces of a streamed success: 1 to 10,000 strings, or a function of the request, which may also return none. They
   * are sent unchanged as `text/event-stream`, the first at once, and the rest spread over the time that the service
   * `takes`. If you also give `answer`, only requests with `"stream": true`, `Accept: text/event-stream` or `?alt=sse` are
   * streamed.
   */
  chunks?: readonly string[] | ((request: ServiceRequest) => readonly string[]);
  /**
   * What your code notices of a dropped message. With `'silence'`, nothing arrives, and with `'reset'`, the connection is
   * reset. `'stall'` and `'cut'` do the same, but only after a reply's headers and half of its body have arrived.
   *
   * @default `'silence'`
   */
  lostAs?: LostAs;
}

export type BodyOptions = Pick<TryCallsOptions, 'answer' | 'chunks'>;

export const mostChunks = 10_000;

/** @internal The options that `startService` has in common with `tryCalls`. */
export const serviceEntries = {
  seed: v.optional(numberThat((seed) => Number.isSafeInteger(seed) && seed >= 0, 'a whole number, at least 0')),
  answer: v.optional(
    v.custom<TryCallsOptions['answer']>(
      (answer) => typeof answer === 'function' || isJson(answer),
      'a JSON value or a function',
    ),
  ),
  chunks: v.optional(
    v.custom<TryCallsOptions['chunks']>(
      (chunks) => typeof chunks === 'function' || (areChunks(chunks) && chunks.length > 0),
      `an array of 1 to ${mostChunks} strings, or a function`,
    ),
  ),
  lostAs: v.optional(oneOf(...losses)),
};

const optionsSchema = strictOptions({
  search: v.optional(v.boolean('true or false')),
  ...serviceEntries,
} satisfies EntriesOf<TryCallsOptions>);

/** @throws {TypeError} */
export function checkArguments(text: unknown, create: unknown, options: TryCallsOptions): void {
  checkText(text, 'tryCalls');
  if (typeof create !== 'function')
    refuse(create, 'tryCalls: the setup', 'a function such as ({ url }) => () => fetch(url)');
  checkOptions(optionsSchema, options, 'tryCalls: options');
}

/** @throws {TypeError} */
export function checkText(text: unknown, caller: string): void {
  if (typeof text !== 'string') refuse(text, `${caller}: the scenario`, 'a string such as "shop pays the bank"');
}

export function areChunks(value: unknown): value is readonly string[] {
  return Array.isArray(value) && value.length <= mostChunks && value.every((chunk) => typeof chunk === 'string');
}

export function isJson(value: unknown): boolean {
  try {
    return Boolean(JSON.stringify(value));
  } catch {
    return false;
  }
}
