import { didYouMean } from '../../../text/did-you-mean.ts';
import { formatValue, validOptions } from '../../client/arguments.ts';
import { namesOf } from '../../client/option-names.ts';
import type { ServiceRequest } from '../request-log.ts';

/** Called once a run, to create clients, breakers and queues. Returns what makes one call, and rejects if the call fails. */
export type CreateCaller = (service: { url: string }) => MakeCall | Promise<MakeCall>;
type MakeCall = (call: { caller: string }) => unknown;

const losses = ['silence', 'reset', 'stall', 'cut'] as const;
export type LostAs = (typeof losses)[number];

export const isLostAs = (value: unknown): value is LostAs => losses.includes(value as LostAs);
export const resetsConnection = (lostAs: LostAs | undefined): boolean => lostAs === 'reset' || lostAs === 'cut';

export interface TryCallsOptions {
  /** Decides latencies, `Math.random` and crypto's random numbers. By default it is 7, and a random fault is tried under others too. */
  seed?: number;
  /** Looks for the smallest fault that breaks the code. */
  search?: boolean;
  /** The JSON body of a success. By default it has only an `id`. */
  answer?: unknown;
  /**
   * The body of a streamed success, sent as it is and spread over the time that the service takes. With `answer` too,
   * only requests that ask for a stream get it.
   */
  chunks?: readonly string[];
  /**
   * What the code notices of a lost message: `silence` (the default), or a connection `reset`. `stall` and `cut` do the same,
   * but only after a reply's headers and part of its body have arrived.
   */
  lostAs?: LostAs;
}

export interface BodyOptions {
  /** The JSON body of a success, or a function that makes it from the request. By default it has only an `id`. */
  // Equivalent to `unknown`, which would leave the function's parameter without a type.
  // oxlint-disable-next-line typescript/no-empty-object-type
  answer?: ((request: ServiceRequest) => unknown) | {} | null | undefined;
  /** The pieces of a streamed success, or a function that makes them from the request. */
  chunks?: readonly string[] | ((request: ServiceRequest) => readonly string[]);
}

/** The published types of options have no functions, since programs read their `chunks` as an array. */
export type WithFunctions<Options> = Omit<Options, keyof BodyOptions> & BodyOptions;

export type CallsOptions = WithFunctions<TryCallsOptions>;

export const mostChunks = 10_000;

/** @throws {TypeError} */
export function checkArguments(text: unknown, create: unknown, options: CallsOptions): void {
  demand(typeof create === 'function', 'the setup must be a function such as ({ url }) => () => fetch(url)', create);
  validOptions(
    options,
    namesOf<CallsOptions>({ seed: true, search: true, answer: true, chunks: true, lostAs: true }),
    'options',
    didYouMean,
  );
  checkService(text, options);
  const { search = false } = options;
  demand(typeof search === 'boolean', 'search must be true or false', search);
}

/** What `startService` has in common with `tryCalls`. @throws {TypeError} */
export function checkService(text: unknown, options: CallsOptions): void {
  demand(typeof text === 'string', 'the text must be a string such as "shop pays the bank"', text);
  const { seed = 0, answer = {}, chunks = [''], lostAs = 'silence' } = options;
  demand(Number.isSafeInteger(seed) && seed >= 0, 'seed must be a whole number, at least 0', seed);
  demand(typeof answer === 'function' || isJson(answer), 'answer must be a JSON value or a function', answer);
  const hasChunks = typeof chunks === 'function' || (areChunks(chunks) && chunks.length > 0);
  demand(hasChunks, `chunks must be an array of 1 to ${mostChunks} strings, or a function`, chunks);
  demand(isLostAs(lostAs), 'lostAs must be "silence", "reset", "stall" or "cut"', lostAs);
}

export function demand(isValid: boolean, rule: string, given: unknown): void {
  if (!isValid) throw new TypeError(`${rule}, not ${formatValue(given)}`);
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
