/** Decides whether a request may be sent twice. Source: RFC 9110, "Idempotent Methods". */

import type { RequestArguments } from './request-arguments.ts';
import { warnOnce } from './valid-shape.ts';

const notRepeated =
  "http: a request may be a POST without an Idempotency-Key, so it isn't repeated; to allow that, use .with({ idempotent: true })";
const repeatedAsGet =
  'http: a request that may be a POST without an Idempotency-Key is repeated like a GET; give its method in the options';

export function methodOf(input: unknown, init: RequestInit): string {
  return init.method ?? (isUrl(input) ? 'GET' : (input as RequestInit | undefined)?.method) ?? '';
}

function isUrl(input: unknown): boolean {
  return typeof input === 'string' || input instanceof URL;
}

export function isIdempotent(input: unknown, init: RequestInit): boolean {
  if (/^(GET|HEAD|PUT|DELETE|OPTIONS)$/i.test(methodOf(input, init))) return true;
  return hasKey(init.headers ?? (Object(input) as RequestInit).headers);
}

/**
 * A function such as `got.post` sets the method itself, so its arguments look like a GET's.
 * @returns a check before each repeat, which takes the answers so far.
 */
export function hiddenWriteCheck(input: unknown, args: RequestArguments): (answers: unknown[]) => boolean {
  const { init } = args;
  let sent: RequestInit | undefined;
  return (answers) => {
    const isBody = args.isBody(answers);
    const isStated = !isUrl(input) || (!!init.method && !isBody);
    if (isStated || hasKey(init.headers)) return true;
    sent ??= answers.map(requestBehind).find(Boolean);
    const hasContent = isBody || ['body', 'data', 'form', 'json'].some((name) => isData(Reflect.get(init, name)));
    if (sent ? isIdempotent(input, sent) : !hasContent) return true;
    warnOnce(isBody ? notRepeated : repeatedAsGet);
    // Released programs rely on the retry of a function that takes `(url, init)`.
    return !isBody;
  };
}

/** In some clients, `json: true` only asks for a parsed response. */
function isData(value: unknown): boolean {
  return !!value && value !== true;
}

/** What was really sent, as axios, got and ky report it on an error or a response. */
function requestBehind(answer: unknown): RequestInit | undefined {
  const { config, request } = Object(answer) as {
    config?: RequestInit;
    request?: RequestInit & { options?: RequestInit };
  };
  return [config, request?.options, request].find((sent) => typeof sent?.method === 'string' && sent.headers);
}

function hasKey(headers: object | undefined): boolean {
  // An unset variable becomes the text "undefined".
  const isSet = (value: unknown) => !['', 'undefined', 'null'].includes(String(value).trim());
  return entriesOf(headers || {}).some(([name, value]) => /^(x-)?idempotency-key$/i.test(String(name)) && isSet(value));
}

function entriesOf(headers: object): unknown[][] {
  if (!(Symbol.iterator in Object(headers))) return Object.entries(headers);
  const items = [...(headers as Iterable<unknown>)];
  if (Array.isArray(items[0])) return items as unknown[][];
  // undici also takes names and values in turn.
  return items.flatMap((name, at) => (at % 2 === 0 ? [[name, items[at + 1]]] : []));
}
