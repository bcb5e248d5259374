import { encodeClientMessage } from '../../zk/encode.ts';
import type { ErrorName } from '../../zk/errors.ts';
import type { Acl, Op, ReplyBody, Request } from '../../zk/messages.ts';
import { WireError } from '../../zk/wire-error.ts';
import { describeRequest, ZooKeeperError } from './zookeeper-error.ts';
import type { Watcher } from './listeners.ts';

/** The body of the reply to an operation. */
export type ReplyTo<O extends Op> = ReplyBody extends infer B
  ? B extends { op: Op }
    ? O extends B['op']
      ? B
      : never
    : never
  : never;

/** Sends a request; `read` turns the reply into a result or an error. Fails with a ZooKeeperError. */
export type SendRequest = <R extends Request, T>(
  request: R,
  read: (body: ReplyTo<R['op']>) => T | ZooKeeperError,
  options?: RequestOptions,
) => Promise<T>;

export interface RequestOptions {
  /** The watcher for the watch that this request sets. */
  watcher?: Watcher | undefined;
  /** An error that counts as an answer, and yields null. */
  nullFor?: ErrorName;
}

/**
 * Sends a request, and passes on the reply's body synchronously, in the middle of the session's step. A `null` body
 * stands for the error that counts as an answer.
 */
export type SubmitRequest = (request: Request, options: RequestOptions, onReply: ReplyCallback) => void;

export type ReplyCallback = (failure: ZooKeeperError | null, body: ReplyBody | null) => void;

/** Settles in the reply's callback, with no promise in between: a reply must not arrive after a watch event that followed it. */
export function promised(submit: SubmitRequest): SendRequest {
  return <R extends Request, T>(
    request: R,
    read: (body: ReplyTo<R['op']>) => T | ZooKeeperError,
    options: RequestOptions = {},
  ) =>
    new Promise<T>((resolve, reject) =>
      submit(request, options, (failure, body) => {
        if (failure) return reject(failure);
        const result = body === null ? null : read(body as ReplyTo<R['op']>);
        if (result instanceof ZooKeeperError) reject(result);
        else resolve(result as T);
      }),
    );
}

/** Adds a recipe's ACL outside its machine, whose steps are traced: an ACL may contain the hash of a password. */
export function withAcl(request: Request, acl: Acl[] | undefined): Request {
  return acl && (request.op === 'create' || request.op === 'create2') ? { ...request, acl } : request;
}

/** How much smaller a watch request is than the `setWatches2` that renews it. */
const renewalBytes = 27;

/** Every server accepts a request of this size. */
const alwaysAcceptedBytes = 1024;

/** The network may break a few connections at just the wrong moment, but hardly this many in a row. */
export const maxBreaks = 3;

/**
 * Limits the size of requests. A server hangs up on a request larger than its `jute.maxbuffer`, so we must not send
 * one: it would disrupt everything else this client does, and a recipe would resend it on each new connection.
 *
 * @param maxBytes the configured limit; a server's may be lower.
 */
export function requestLimit(maxBytes: number) {
  /** The largest request that a server has answered: whatever breaks a connection, it is not that size. */
  let harmlessBytes = alwaysAcceptedBytes;
  /** Consecutive connections that broke during a large request, and the smallest such request. */
  let breaks = 0;
  let suspectBytes = Infinity;
  let counted = false;

  return {
    /**
     * @param watches whether it will set a watch, which is renewed after a reconnection.
     * @returns the request's size in bytes; only an upper bound if it is small enough for every server.
     * @throws {ZooKeeperError} when it can't be encoded, or is too large.
     */
    measure(request: Request, watches: boolean): number {
      const most = upperBoundOf(request);
      if (most <= alwaysAcceptedBytes && most <= maxBytes) return most;
      const bytes = bytesOf(request);
      if (bytes + (watches ? renewalBytes : 0) <= maxBytes) return bytes;
      const limit = `a server takes ${maxBytes} (maxRequestBytes, its jute.maxbuffer)`;
      throw new ZooKeeperError(
        'MarshallingError',
        `${describeRequest(request)}: the request has ${bytes} bytes, and ${limit}`,
      );
    },
    connected(): void {
      counted = false;
    },
    answered(bytes: number): void {
      harmlessBytes = Math.max(harmlessBytes, bytes);
      if (bytes < suspectBytes) return;
      breaks = 0;
      suspectBytes = Infinity;
    },
    /** The connection broke before the answer came. @returns why not to try again, if there is a reason. */
    lost(request: Request, bytes: number): ZooKeeperError | undefined {
      if (bytes <= harmlessBytes) return undefined;
      // Of the requests on one connection, the server read the first that it left unanswered, and perhaps no others.
      if (!counted) {
        counted = true;
        breaks++;
        suspectBytes = Math.min(suspectBytes, bytes);
      }
      if (breaks < maxBreaks || bytes < suspectBytes) return undefined;
      const why = `${breaks} connections in a row broke under requests of this size, ${bytes} bytes`;
      const what = `${describeRequest(request)}: ${why}; the server’s jute.maxbuffer may be smaller`;
      return new ZooKeeperError('MarshallingError', what, { definite: false });
    },
  };
}

/** The size of a simple request without its path, including what renews its watch. */
const plainBytes = 100;

/** @returns an upper bound on the request's size, or Infinity if only encoding will tell: it may not be encodable. */
function upperBoundOf(request: Request): number {
  switch (request.op) {
    case 'create':
    case 'create2':
      return request.data === '' && !request.acl && typeof request.mode === 'string'
        ? plainBytes + 3 * request.path.length
        : Infinity;
    case 'delete':
      return request.version === -1 ? plainBytes + 3 * request.path.length : Infinity;
    case 'exists':
    case 'getData':
    case 'getChildren':
    case 'getChildren2':
      return plainBytes + 3 * request.path.length;
    default:
      return Infinity;
  }
}

/** Without the length prefix, which the server does not count. */
function bytesOf(request: Request): number {
  try {
    return encodeClientMessage({ type: 'request', xid: 1, request }).length - 4;
  } catch (error) {
    if (error instanceof WireError)
      throw new ZooKeeperError('MarshallingError', `${describeRequest(request)}: ${error.message}`);
    throw error;
  }
}

type Create2 = Extract<Request, { op: 'create' | 'create2' }>;

/**
 * Emulates create2, which came with ZooKeeper 3.5, on older servers: after the first refusal, it creates the znode and
 * then reads its stat. Locks need the stat, because the czxid is their fencing token.
 */
export function withCreate2Fallback(submit: SubmitRequest): SubmitRequest {
  let isOld = false;

  return (request, options, onReply) => {
    if (request.op !== 'create2') return submit(request, options, onReply);
    const createTheOldWay = () => createThenStat(submit, request, onReply);
    if (isOld) return createTheOldWay();
    submit(request, options, (failure, body) => {
      if (failure?.name !== 'Unimplemented') return onReply(failure, body);
      isOld = true;
      // The server hangs up on an unknown operation, so the first such request is lost.
      queueMicrotask(() =>
        submit({ op: 'exists', path: '/', watch: false }, {}, () => queueMicrotask(createTheOldWay)),
      );
    });
  };
}

/** 3.4 has no containers either, so a znode that would have been one stays when it is empty. */
function createThenStat(submit: SubmitRequest, { path, data, mode, acl }: Create2, onReply: ReplyCallback): void {
  const before = mode === 'container' ? 'persistent' : mode;
  submit({ op: 'create', path, data, mode: before, ...(acl && { acl }) }, {}, (failure, body) => {
    if (failure) return onReply(failure, null);
    const { path: created } = body as ReplyBody & { op: 'create' };
    const exists = { op: 'exists', path: created, watch: false } as const;
    const found: ReplyCallback = (failure, body) =>
      onReply(failure, body && { op: 'create2', path: created, stat: (body as ReplyBody & { op: 'exists' }).stat });
    queueMicrotask(() => submit(exists, {}, found));
  });
}
