/**
 * The body of a request: one record of zookeeper.jute for each op.
 *
 * Source: `zookeeper.jute` of Apache ZooKeeper 3.8.
 */
import { readRequestedAcl, writeAcl } from './acl.ts';
import { fromBase64 } from './base64.ts';
import { toClampedNumber } from './int64.ts';
import type { JuteReader } from './jute-reader.ts';
import type { JuteWriter } from './jute-writer.ts';
import type { CreateMode, Op, Request } from './messages.ts';
import { readMulti, writeMultiEnd, writeMultiHeader } from './multi.ts';
import { createContainerCode, createFlags, opCodes, watchTables, watchModes, wordFor } from './wire-codes.ts';
import { WireError } from './wire-error.ts';

type ReadableOp = Exclude<Op, 'unreadable'>;

/** The op code on the wire. Any create of a container uses createContainer, as in `ZooKeeper.create`. */
export function codeOf(request: Request): number {
  if (request.op === 'unreadable') return request.code;
  const isCreate = request.op === 'create' || request.op === 'create2';
  return isCreate && (request.mode === 'container' || request.asContainer) ? createContainerCode : opCodes[request.op];
}

export function writeRequestBody(jute: JuteWriter, request: Request): void {
  switch (request.op) {
    case 'create':
    case 'create2':
    case 'createTTL':
      jute.ustring(request.path);
      jute.base64(request.data);
      writeAcl(jute, request.acl);
      jute.int(typeof request.mode === 'number' ? request.mode : createFlags[request.mode], 'flags');
      if (request.op === 'createTTL') jute.exactLong(request.ttlMs, 'ttlMs');
      return;
    case 'setData':
    case 'delete':
    case 'check':
      jute.ustring(request.path);
      if (request.op === 'setData') jute.base64(request.data);
      return jute.int(request.version, 'version');
    case 'getData':
    case 'getChildren':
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
      for (const part of request.ops) {
        writeMultiHeader(jute, codeOf(part), -1);
        writeRequestBody(jute, part);
      }
      return writeMultiEnd(jute);
    case 'auth':
      jute.int(0, 'type');
      jute.ustring(request.scheme);
      return jute.base64(request.auth);
    case 'setWatches':
    case 'setWatches2':
      jute.exactLong(request.relativeZxid, 'relativeZxid');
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
      return jute.exactLong(request.configId, 'configId');
    case 'sasl':
      return jute.base64(request.token);
    case 'unreadable':
      return jute.raw(fromBase64(request.body));
    case 'whoAmI':
    case 'ping':
    case 'closeSession':
      return;
  }
}

/** @param code the op code on the wire. */
export function readRequestBody(jute: JuteReader, op: ReadableOp, code: number): Request {
  switch (op) {
    case 'create':
    case 'create2':
    case 'createTTL': {
      const path = jute.ustring('path');
      const fields = { data: jute.base64('data'), ...readRequestedAcl(jute), mode: readMode(jute, code) };
      if (op === 'createTTL') return { op, path, ...fields, ttlMs: toClampedNumber(jute.long('ttlMs')) };
      const isOdd = code === createContainerCode && fields.mode !== 'container';
      return { op, path, ...fields, ...(isOdd && { asContainer: true }) };
    }
    case 'setData':
      return { op, path: jute.ustring('path'), data: jute.base64('data'), version: jute.int('version') };
    case 'delete':
    case 'check':
      return { op, path: jute.ustring('path'), version: jute.int('version') };
    case 'getData':
    case 'getChildren':
    case 'exists':
    case 'getChildren2':
      return { op, path: jute.ustring('path'), watch: jute.bool('watch') };
    case 'getACL':
    case 'sync':
    case 'getAllChildrenNumber':
      return { op, path: jute.ustring('path') };
    case 'getEphemerals':
      return { op, prefix: jute.nullableString('prefix') ?? '' };
    case 'setACL':
      return { op, path: jute.ustring('path'), ...readRequestedAcl(jute), version: jute.int('version') };
    case 'multi':
      return { op, ops: readOps(jute, ['create', 'create2', 'createTTL', 'delete', 'check', 'setData']) };
    case 'multiRead':
      return { op, ops: readOps(jute, ['getData', 'getChildren']) };
    case 'auth':
      jute.int('type');
      // A server treats a null scheme like an empty one: as unknown.
      return { op, scheme: jute.nullableString('scheme') ?? '', auth: jute.base64('auth') };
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
      return { op, token: jute.base64('token') };
    case 'whoAmI':
    case 'ping':
    case 'closeSession':
      return { op };
  }
}

function readMode(jute: JuteReader, code: number): CreateMode {
  const flags = jute.int('flags');
  const word = wordFor(createFlags, flags);
  const mayBeContainer = code === createContainerCode || code === opCodes.createTTL;
  return word === undefined || (word === 'container' && !mayBeContainer) ? flags : word;
}

function readOps<Name extends ReadableOp>(jute: JuteReader, allowed: readonly Name[]): (Request & { op: Name })[] {
  return readMulti(jute, (code) => {
    const op = allowed.find((name) => opCodes[name] === (code === createContainerCode ? opCodes.create2 : code));
    if (op === undefined) throw new WireError(`op ${code} in a multi`);
    return readRequestBody(jute, op, code) as Request & { op: Name };
  });
}

const oneShot = ['dataWatches', 'existWatches', 'childWatches'] as const;
const watchLists = {
  setWatches: oneShot,
  setWatches2: [...oneShot, 'persistentWatches', 'persistentRecursiveWatches'],
} as const;
type WatchList = (typeof watchLists)['setWatches2'][number];

function readSetWatches(jute: JuteReader, op: 'setWatches' | 'setWatches2'): Request {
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
  return { op, relativeZxid, ...Object.fromEntries(lists) } as Request;
}

function readWord<Word extends string>(jute: JuteReader, table: Record<Word, number>, what: string): Word {
  const code = jute.int(what);
  const word = wordFor(table, code);
  if (word === undefined) throw new WireError(`unknown ${what} ${code}`);
  return word;
}
