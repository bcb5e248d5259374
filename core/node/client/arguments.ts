/** Validates and copies callers' arguments, so that a queued request holds nothing they could still change. */
import * as v from 'valibot';
import type { Acl, CreateMode, MultiOp, RequestedAcl } from '../../zk/messages.ts';
import { validatePath } from '../../zk/paths.ts';
import { isAnyArrayBuffer } from 'node:util/types';
import { createFlags } from '../../zk/wire-codes.ts';
import { setImmediate } from 'node:timers/promises';
import type { Watcher } from './listeners.ts';
import { ArgumentError, formatValue, validFunction, validOptions } from './valid-options.ts';
import { namesOf } from './option-names.ts';
import { ZooKeeperError } from './zookeeper-error.ts';

export { ArgumentError, formatValue, validFunction, validOptions };

/**
 * Validated here because, with a chroot in front, the server would take a malformed path for a different one.
 *
 * @param sequential the server will append a number.
 */
export function validPath(path: unknown, sequential = false): string {
  if (typeof path !== 'string')
    throw new ArgumentError(`a path must be text such as '/jobs', not ${formatValue(path)}`);
  const wrong = validatePath(path, { sequential });
  if (wrong !== undefined) throw new ArgumentError(`${formatValue(path)}: ${wrong}`);
  return path;
}

export function validText(text: unknown, what: string): string {
  if (typeof text !== 'string') throw new ArgumentError(`${what} must be text, not ${formatValue(text)}`);
  return text;
}

/** The codec checks whether the protocol can encode it. */
export function validNumber(number: unknown, what: string): number {
  if (typeof number !== 'number') throw new ArgumentError(`${what} must be a number, not ${formatValue(number)}`);
  return number;
}

/** @param table its keys are the valid words. */
export function validWord<Word extends string>(word: unknown, table: Record<Word, unknown>, what: string): Word {
  if (typeof word === 'string' && Object.hasOwn(table, word)) return word as Word;
  throw new ArgumentError(`${what} must be one of ${Object.keys(table).join(', ')}, not ${formatValue(word)}`);
}

/** Null and false mean no watcher, as in other clients. */
export function validWatcher(watcher: unknown): Watcher | undefined {
  if (watcher === undefined || watcher === null || watcher === false) return undefined;
  return validFunction(watcher as Watcher, 'a watcher');
}

/**
 * The option `acl` of a lock or a registration.
 *
 * @internal
 */
export const aclOption: v.GenericSchema<unknown, Acl[] | undefined> = v.optional(
  v.pipe(
    v.unknown(),
    v.transform((acl) => (acl === null ? undefined : (validAcl(acl) as Acl[]))),
  ),
);

/** @throws {ArgumentError} without echoing text, which may be a credential in the notation of ZooKeeper's shell. */
export function validAcl(acl: unknown): RequestedAcl[] {
  if (!Array.isArray(acl)) {
    const given = typeof acl === 'string' ? 'text' : formatValue(acl);
    throw new ArgumentError(`acl must be a list such as [{ perms: 31, scheme: 'auth', id: '' }], not ${given}`);
  }
  return Array.from(acl, (entry: unknown) => {
    validOptions(entry, namesOf<RequestedAcl>({ perms: true, scheme: true, id: true }), 'an entry of an ACL');
    const { perms, scheme, id } = entry as RequestedAcl;
    // Some clients send `auth` with a null id.
    const owner = id === null ? null : validText(id, 'id');
    return { perms: validNumber(perms, 'perms'), scheme: validText(scheme, 'scheme'), id: owner };
  });
}

/**
 * What you can write to a znode. A string is stored as UTF-8. `null` differs from empty data, and comes back as `null`.
 */
export type Data = string | ArrayBufferView | ArrayBufferLike | null;

export function isData(data: unknown): data is Data {
  return data === null || typeof data === 'string' || ArrayBuffer.isView(data) || isAnyArrayBuffer(data);
}

/** @throws {ArgumentError} without echoing the value, which may be a password. */
export function validData(data: unknown): Data {
  if (isData(data)) return data;
  throw new ArgumentError(`data must be text, bytes or null, not of type ${typeof data}`);
}

/** Encodes data for a message. @throws {ArgumentError} */
export function base64(data: Data): string | null {
  if (validData(data) === null) return null;
  const buffer = ArrayBuffer.isView(data)
    ? Buffer.from(data.buffer, data.byteOffset, data.byteLength)
    : Buffer.from(data as string);
  return buffer.toString('base64');
}

/**
 * One step of {@link ZooKeeper.multi}. A `version` of -1 matches any. `check` changes nothing, but fails if the znode
 * has another version. `asContainer` is for the wire protocol, so don't set it.
 */
export type Operation = MultiOp extends infer O
  ? O extends { data: unknown }
    ? Omit<O, 'data'> & { data: Data }
    : O
  : never;

type OperationOf<Op, Each = MultiOp> = Each extends { op: infer Own } ? (Op extends Own ? Each : never) : never;

const fields: Record<MultiOp['op'], string[]> = {
  create: namesOf<OperationOf<'create'>>({
    op: true,
    path: true,
    data: true,
    mode: true,
    acl: true,
    asContainer: true,
  }),
  create2: namesOf<OperationOf<'create2'>>({
    op: true,
    path: true,
    data: true,
    mode: true,
    acl: true,
    asContainer: true,
  }),
  createTTL: namesOf<OperationOf<'createTTL'>>({
    op: true,
    path: true,
    data: true,
    mode: true,
    acl: true,
    ttlMs: true,
  }),
  delete: namesOf<OperationOf<'delete'>>({ op: true, path: true, version: true }),
  check: namesOf<OperationOf<'check'>>({ op: true, path: true, version: true }),
  setData: namesOf<OperationOf<'setData'>>({ op: true, path: true, data: true, version: true }),
};

/** Validates one operation of a multi, and returns it in message form. */
export function validOperation(given: Operation): MultiOp {
  const op = validWord((given as Operation | null)?.op, fields, 'op');
  validOptions(given, fields[op], op);
  switch (given.op) {
    case 'delete':
    case 'check':
      return { op: given.op, path: validPath(given.path), version: validNumber(given.version, 'a version') };
    case 'setData': {
      const { path, data, version } = given;
      return { op: 'setData', path: validPath(path), data: base64(data), version: validNumber(version, 'a version') };
    }
    case 'createTTL':
      return { op: 'createTTL', ...validZnode(given), ttlMs: validNumber(given.ttlMs, 'ttlMs') };
    case 'create':
    case 'create2':
      return { op: given.op, ...validZnode(given), ...(given.asContainer && { asContainer: true }) };
  }
}

interface NewZnode {
  path: string;
  data: Data;
  /** A number is taken as the protocol's flags. */
  mode: CreateMode;
  acl?: unknown;
}

/** The fields common to every create, in message form. */
export function validZnode({ path, data, mode, acl }: NewZnode) {
  return {
    path: validPath(path, isSequential(mode)),
    data: base64(data),
    mode: typeof mode === 'number' ? mode : validWord(mode, createFlags, 'mode'),
    ...(acl !== undefined && acl !== null && { acl: validAcl(acl) }),
  };
}

function isSequential(mode: CreateMode): boolean {
  const flags = typeof mode === 'number' ? mode : createFlags[mode];
  return flags === 2 || flags === 3 || flags === 6;
}

/** Makes each function fail as its callers expect: with a rejected promise and an error that names the call. */
export function rejecting<Calls extends object>(calls: Calls): Calls {
  const all = Object.entries(calls as Record<string, (...given: unknown[]) => Promise<unknown>>);
  return Object.fromEntries(all.map(([name, call]) => [name, rejectingCall(name, call)])) as Calls;
}

function rejectingCall(name: string, call: (...given: unknown[]) => Promise<unknown>) {
  return (...given: unknown[]): Promise<unknown> => {
    try {
      return call(...given);
    } catch (error) {
      const isOurs = error instanceof ArgumentError;
      const failure = isOurs ? new ZooKeeperError('BadArguments', `${name}: ${error.message}`) : error;
      return rejectNextTurn(failure);
    }
  };
}

/**
 * Rejects with this error on a later turn of the event loop. Otherwise a program that retries immediately would starve
 * its own timers, sockets and signals.
 */
export async function rejectNextTurn(error: unknown): Promise<never> {
  await setImmediate();
  throw error;
}
