/** Reads from a request whether it may be sent twice. Sources: RFC 9110, "Idempotent Methods"; IANA's registry of methods. */

import { isPlain, isRequest } from './request-copy.ts';

export type RequestSafety = 'safeRequest' | 'unsafe';

const idempotentMethods = /^(GET|HEAD|OPTIONS|TRACE|PUT|DELETE|QUERY|PROPFIND|REPORT|SEARCH)$/i;
const writeMethods = /^(POST|PATCH)$/i;

/** Whether the value has an HTTP method. Data can have a `method` too, such as `card`. */
export function statesMethod(value: unknown): value is RequestInit {
  const { method } = Object(value) as RequestInit;
  return typeof method === 'string' && (idempotentMethods.test(method) || writeMethods.test(method));
}

export function requestSafety(method: string, headers: unknown): RequestSafety {
  return idempotentMethods.test(method) || hasKey(headers) ? 'safeRequest' : 'unsafe';
}

/** Whether an argument is a POST or PATCH without a key. A GET would prove nothing, since the function may do more than send it. */
export function isVisibleWrite(argument: unknown): boolean {
  if (!isPlain(argument)) return isUnkeyedWrite(argument) && isRequest(argument);
  // An actor has only one input, so a request's options often come as `{ url, init }`.
  const { init, options, request } = argument as Record<string, unknown>;
  return isUnkeyedWrite(argument) || isUnkeyedWrite(init) || isUnkeyedWrite(options) || isUnkeyedWrite(request);
}

function isUnkeyedWrite(value: unknown): boolean {
  return typeof value === 'object' && statesMethod(value) && requestSafety(value.method!, value.headers) === 'unsafe';
}

/** Goes by what was really sent, as axios, gaxios, got and ky report it on an error or a response. */
export function reportedSafety(answer: unknown): RequestSafety | undefined {
  const { config, request } = Object(answer) as {
    config?: RequestInit;
    request?: RequestInit & { options?: RequestInit; redirectUrls?: unknown[] };
  };
  const sent = [config?.headers && { ...config, method: config.method ?? 'GET' }, request?.options, request].find(
    (each) => statesMethod(each) && each.headers,
  );
  if (!sent) return undefined;
  const safety = requestSafety(sent.method!, sent.headers);
  // After a redirect, got reports the GET that may have followed a POST.
  return safety === 'safeRequest' && request?.redirectUrls?.length ? undefined : safety;
}

export function hasKey(headers: unknown): boolean {
  if (typeof headers !== 'object' || headers === null) return false;
  // An unset variable becomes the text "undefined".
  const isSet = (value: unknown) => !['', 'undefined', 'null'].includes(String(value).trim());
  return entriesOf(headers).some(([name, value]) => /^(x-)?idempotency-key$/i.test(String(name)) && isSet(value));
}

/** @param headers a copy, in any form that a client takes. */
export function withKey(headers: RequestInit['headers'], key: string): NonNullable<RequestInit['headers']> {
  const header = ['Idempotency-Key', key];
  if (headers instanceof Headers) return new Headers([...headers, header] as [string, string][]);
  if (!Array.isArray(headers)) return { ...headers, 'Idempotency-Key': key };
  return [...headers, ...(typeof headers[0] === 'string' ? header : [header])] as [string, string][];
}

function entriesOf(headers: object): unknown[][] {
  if (!(Symbol.iterator in headers)) return Object.entries(headers);
  // Reading an iterator would use it up, and the request would be sent without its headers.
  if ('next' in headers) return [];
  const items = [...(headers as Iterable<unknown>)];
  if (Array.isArray(items[0])) return items as unknown[][];
  // undici also takes names and values in turn.
  return items.flatMap((name, at) => (at % 2 === 0 ? [[name, items[at + 1]]] : []));
}
