/** `zookeeper()`: the real client, whose calls are marked as the author wrote them. A session opens on first use. */

import { designOptions } from '../../machines/program/design-options.ts';
import { designLimits, lockMethods, zookeeperId, type DesignMark } from '../../machines/program/design-protocol.ts';
import { programSessionMs, type ProgramEvent } from '../../machines/program/protocol.ts';
import { HeldLock } from '../../node/client/lock.ts';
import { suggestOrList } from '../../text/did-you-mean.ts';
import { guestClient, type GuestClient } from '../client.ts';
import { parseTime, validOptions } from './arguments.ts';
import { drawn } from './calls.ts';
import { formatValue, labelOf } from './labels.ts';
import { idKey, idOf } from './pack.ts';
import { addColumn } from './participant.ts';
import {
  assertParticipant,
  emitEffect,
  inScope,
  mark,
  nextId,
  perProcess,
  running,
  type AuthorFunction,
} from './process.ts';
import { promiseOf, startTask } from './tasks.ts';

type CallMark = Extract<DesignMark, { is: 'zk' }>;
type Marker = (step: CallMark['step'], text: string) => void;

const methods = [...lockMethods, 'create', 'setData', 'delete', 'exists', 'getData', 'getChildren', 'close'];
const properties = ['on', 'state', 'sessionId'];

const declared = perProcess(() => ({ znodes: [] as [path: string, data: unknown][], line: 0 }));

const beliefs = perProcess(() => ({ isInDoubt: false, hasJustExpired: false, locks: new Set<HeldLock>() }));

/**
 * The real client doubts its session and its locks before any code can look at them: it checks the clock when it is read, and
 * knows of a broken connection when a request fails. Here such news takes several turns, so each turn begins with this check.
 */
export function checkSession({ type, error, isOverdue }: ProgramEvent): void {
  const own = beliefs();
  own.hasJustExpired = type === 'expired' || (own.hasJustExpired && type === 'stepped');
  own.isInDoubt = isOverdue === true || type === 'suspended' || (type === 'replied' && error === 'ConnectionLoss');
  if (!own.isInDoubt) return;
  // Reading a lock's signal aborts it if that is due.
  for (const lock of own.locks) if (lock.signal.aborted) own.locks.delete(lock);
}

export const session = perProcess((): { client: GuestClient; connected: Promise<unknown> } => {
  const sessionMs = running().plan.sessionMs!;
  emitEffect({ type: 'spawn', kind: 'session', sessionMs });
  const client = guestClient({ opensAnother: true }, sessionMs, () => beliefs().isInDoubt);
  return { client, connected: new Promise((resolve) => client.zk.on('connected', resolve)) };
});

export function zookeeper(title: unknown = 'ZooKeeper', options?: unknown): object {
  const { plan, handles, line } = running();
  if (handles.has(zookeeperId)) throw new TypeError('A design has one zookeeper(), which all participants use');
  const { name } = addColumn('zookeeper', title, zookeeperId);
  const { session: length = programSessionMs, znodes } = validOptions('zookeeper', options, designOptions.zookeeper);
  plan.sessionMs = Math.round(parseTime(length));
  if (plan.sessionMs < 100 || plan.sessionMs > 3_600_000)
    throw new TypeError("A session lasts between '100ms' and '1h'");
  Object.assign(declared(), { znodes: withParents(Object.entries(znodes ?? {})), line });
  const get = (_: object, key: string | symbol): unknown => {
    if (key === idKey) return zookeeperId;
    if (key === Symbol.toPrimitive || key === 'toJSON') return () => name;
    return typeof key === 'symbol' || key === 'then' ? undefined : memberOf(key);
  };
  handles.set(zookeeperId, new Proxy({}, { get }));
  return handles.get(zookeeperId)!;
}

function withParents(znodes: [string, unknown][]): [string, unknown][] {
  if (znodes.some(([path]) => !/^(\/[^/]+)+$/.test(path)))
    throw new TypeError("Give znodes by their paths: znodes: { '/app/config': 'v1' }");
  const parents = znodes.flatMap(([path]) =>
    [...path.matchAll(/(?<=.)\//g)].map(({ index }): [string, unknown] => [path.slice(0, index), '']),
  );
  const all = [...new Map([...parents, ...znodes])];
  if (all.length > designLimits.znodes)
    throw new TypeError(`A design begins with at most ${designLimits.znodes} znodes`);
  return all;
}

/** The narrator does this before time 0. */
export async function createZnodes(): Promise<void> {
  const { znodes, line } = declared();
  if (znodes.length === 0) return;
  running().line = line;
  const { client, connected } = session();
  await connected;
  await Promise.all(znodes.map(([path, data]) => client.zk.create(path, formatValue(data))));
  await client.zk.close();
}

function memberOf(key: string): unknown {
  assertParticipant(`zk.${key}`);
  if (methods.includes(key)) return (...given: unknown[]) => callClient(key, given);
  if (!properties.includes(key))
    throw new TypeError(
      `A design’s ZooKeeper has no "${key}"; ${suggestOrList(key, [...methods, ...properties], 'it has')}`,
    );
  const { zk } = session().client;
  // The session machine doesn't announce that it has begun to open the next session.
  if (key === 'state') return zk.state === 'expired' && !beliefs().hasJustExpired ? 'connecting' : zk.state;
  if (key !== 'on') return Reflect.get(zk, key);
  return (type: 'expired', listener: AuthorFunction) => zk.on(type, (event) => startTask(() => listener(event)));
}

function markerFor(method: string, path: string, isEphemeral = false): Marker {
  const { scope, line } = running();
  const call = nextId();
  return (step, text) =>
    inScope(scope, () => mark({ is: 'zk', step, call, method, path, text: labelOf(text), isEphemeral }, line));
}

export function callClient(method: string, given: unknown[]): Promise<unknown> {
  const { client, connected } = session();
  const { line } = running();
  const path = labelOf(given[0] ?? '');
  const mode = method === 'create' ? (given[2] as { mode?: string } | undefined)?.mode : undefined;
  const markStep = markerFor(method, path, mode?.startsWith('ephemeral'));
  const watcher = (listener: AuthorFunction) => (event: { type: string }) => {
    markStep('notification', `watch fires: ${event.type}`);
    startTask(() => listener(event));
  };
  const values = given.map((each) =>
    typeof each === 'function' ? watcher(each as AuthorFunction) : idOf(each) ? String(each) : each,
  );
  return connected
    .then(() => {
      running().line = line;
      markStep('request', requestLabel(method, values, mode));
      return marked(
        markStep,
        () => (Reflect.get(client.zk, method) as AuthorFunction)(...values),
        (result) => replyLabel(method, path, result, values),
      );
    })
    .then((result) => (result instanceof HeldLock ? markedLock(result, path) : result));
}

function marked(markStep: Marker, work: () => unknown, describe: (result: unknown) => string): Promise<unknown> {
  return promiseOf(work).then(
    (result) => {
      markStep('reply', describe(result));
      return result;
    },
    (error: unknown) => {
      // The error of `withLock` has its reason in a field.
      markStep('error', (error as { error?: string }).error ?? (error as Error).name);
      throw drawn(error);
    },
  );
}

function requestLabel(method: string, given: unknown[], mode: string | undefined): string {
  const [path = '', data] = given;
  if (method === 'semaphore') return `semaphore ${formatValue(path)} (${permitCount(data)})`;
  const version = given.find((each) => typeof each === 'number') ?? -1;
  const details = [
    mode?.replace('Seq', ', seq'),
    version >= 0 && `if version ${version}`,
    given.some((each) => typeof each === 'function') && 'watch',
  ].filter(Boolean);
  const assignment = typeof data === 'string' && data ? ` = ${data}` : '';
  return `${method} ${formatValue(path)}${assignment}${details.length > 0 ? ` (${details.join(', ')})` : ''}`.trim();
}

const permitCount = (permits: unknown): string => `${formatValue(permits)} permit${permits === 1 ? '' : 's'}`;

function replyLabel(method: string, path: string, result: unknown, given: unknown[]): string {
  // A token can't fence off one of several valid holders.
  if (method === 'semaphore' && given[1] !== 1) return 'permit granted';
  switch (method) {
    case 'lock':
    case 'semaphore':
      return `granted, token ${(result as HeldLock).token}`;
    case 'exists':
      return result ? 'exists' : 'no such znode';
    case 'getData': {
      const { data, stat } = result as { data: unknown; stat: { version: number } };
      return `${formatValue(data ?? '') || 'empty'} (version ${stat.version})`;
    }
    case 'getChildren':
      return (result as string[]).length > 0 ? formatValue(result) : 'no children';
    case 'create':
      return result === path ? 'OK' : formatValue(result);
    default:
      return method === 'setData' ? 'OK' : '';
  }
}

/** A plain object, so that a field can hold it and a claim can read its state. */
function markedLock(lock: HeldLock, path: string): object {
  beliefs().locks.add(lock);
  const held = {
    token: lock.token,
    get state(): string {
      return lock.state;
    },
    release(): Promise<unknown> {
      beliefs().locks.delete(lock);
      const markStep = markerFor('release', path);
      markStep('request', `release ${path}`);
      return marked(
        markStep,
        () => lock.release(),
        () => '',
      );
    },
  };
  return Object.defineProperty(held, 'signal', { get: () => lock.signal });
}
