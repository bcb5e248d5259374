/**
 * The body of a request: one record of zookeeper.jute for each op.
 *
 * Source: `zookeeper.jute` of Apache ZooKeeper 3.8.
 */
import { readRequestedAcl, writeAcl } from './acl.ts';
import { readData, writeData, readMultiOps, readReadOps, writeOps, readOp, writeOp } from './op-body.ts';
import { fromNumber, toClampedNumber } from './int64.ts';
import type { JuteReader } from './jute-reader.ts';
import type { JuteWriter } from './jute-writer.ts';
import type { Op, Request } from './messages.ts';
import { watchTables, watchModes, wordFor } from './wire-codes.ts';
import { WireError } from './wire-error.ts';

export type ReadableRequest = Exclude<Request, { op: 'unreadable' }>;

export function writeRequestBody(jute: JuteWriter, request: ReadableRequest): void {
  switch (request.op) {
    case 'create':
    case 'create2':
    case 'createTTL':
    case 'delete':
    case 'check':
    case 'setData':
    case 'getData':
    case 'getChildren':
      return writeOp(jute, request);
    case 'exists':
    case 'getChildren2':
      jute.ustring(request.path);
      return jute.bool(request.watch);
    case 'getACL':
    case 'sync':
    case 'getAllChildrenNumber':
      return jute.ustring(request.path);
    case 'getEphemerals':
      return jute.ustring(request.prefix);
    case 'setACL':
      jute.ustring(request.path);
      writeAcl(jute, request.acl);
      return jute.int(request.version, 'version');
    case 'multi':
    case 'multiRead':
      return writeOps(jute, request.ops);
    case 'auth':
      jute.int(0, 'type');
      jute.ustring(request.scheme);
      return writeData(jute, request.auth);
    case 'setWatches':
    case 'setWatches2':
      jute.long(fromNumber(request.relativeZxid, 'relativeZxid'));
      for (const list of watchLists[request.op])
        jute.vector((request as Record<WatchList, string[]>)[list], (path) => jute.ustring(path));
      return;
    case 'addWatch':
      jute.ustring(request.path);
      return jute.int(watchModes[request.mode], 'mode');
    case 'checkWatches':
    case 'removeWatches':
      jute.ustring(request.path);
      return jute.int(watchTables[request.table], 'table');
    case 'reconfig':
      jute.ustring(request.joining);
      jute.ustring(request.leaving);
      jute.ustring(request.members);
      return jute.long(fromNumber(request.configId, 'configId'));
    case 'sasl':
      return writeData(jute, request.token);
    case 'whoAmI':
    case 'ping':
    case 'closeSession':
      return;
  }
}

/** @param code the op code on the wire. */
export function readRequestBody(jute: JuteReader, op: Exclude<Op, 'unreadable'>, code: number): ReadableRequest {
  switch (op) {
    case 'create':
    case 'create2':
    case 'createTTL':
    case 'delete':
    case 'check':
    case 'setData':
    case 'getData':
    case 'getChildren':
      return readOp(jute, op, code);
    case 'exists':
    case 'getChildren2':
      return { op, path: jute.ustring('path'), watch: jute.bool('watch') };
    case 'getACL':
    case 'sync':
    case 'getAllChildrenNumber':
      return { op, path: jute.ustring('path') };
    case 'getEphemerals':
      return { op, prefix: jute.nullableString('prefix') ?? '' };
    case 'setACL': {
      const path = jute.ustring('path');
      return { op, path, ...readRequestedAcl(jute), version: jute.int('version') };
    }
    case 'multi':
      return { op, ops: readMultiOps(jute) };
    case 'multiRead':
      return { op, ops: readReadOps(jute) };
    case 'auth':
      jute.int('type');
      // A server treats a null scheme like an empty one: as unknown.
      return { op, scheme: jute.nullableString('scheme') ?? '', auth: readData(jute, 'auth') };
    case 'setWatches':
    case 'setWatches2':
      return readSetWatches(jute, op);
    case 'addWatch':
      return { op, path: jute.ustring('path'), mode: readWord(jute, watchModes, 'mode') };
    case 'checkWatches':
    case 'removeWatches':
      return { op, path: jute.ustring('path'), table: readWord(jute, watchTables, 'table') };
    case 'reconfig': {
      const [joining, leaving, members] = ['joining', 'leaving', 'members'].map((what) => jute.nullableString(what));
      const configId = toClampedNumber(jute.long('configId'));
      return { op, joining: joining!, leaving: leaving!, members: members!, configId };
    }
    case 'sasl':
      return { op, token: readData(jute, 'token') };
    case 'whoAmI':
    case 'ping':
    case 'closeSession':
      return { op };
  }
}

const oneShot = ['dataWatches', 'existWatches', 'childWatches'] as const;
const watchLists = {
  setWatches: oneShot,
  setWatches2: [...oneShot, 'persistentWatches', 'persistentRecursiveWatches'],
} as const;
type WatchList = (typeof watchLists)['setWatches2'][number];

function readSetWatches(jute: JuteReader, op: 'setWatches' | 'setWatches2'): ReadableRequest {
  const relativeZxid = toClampedNumber(jute.long('relativeZxid'));
  const leastBytes = 4;
  const lists = watchLists[op].map((list) => {
    // Servers accept a persistent watch on a null path, which nothing can trigger.
    const mayBeNull = list.startsWith('persistent');
    const read = () => (mayBeNull ? jute.nullableString('a path') : jute.ustring('a path'));
    const paths = jute.vector(list, leastBytes, read);
    if (paths === null) throw new WireError(`${list} is null`);
    return [list, paths.filter((path) => path !== null)] as const;
  });
  return { op, relativeZxid, ...Object.fromEntries(lists) } as ReadableRequest;
}

function readWord<Word extends string>(jute: JuteReader, table: Record<Word, number>, what: string): Word {
  const code = jute.int(what);
  const word = wordFor(table, code);
  if (word === undefined) throw new WireError(`unknown ${what} ${code}`);
  return word;
}
