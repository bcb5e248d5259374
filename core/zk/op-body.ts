/**
 * The encoding of the operations that can be sent alone or in a multi, and of their results.
 *
 * Source: `zookeeper.jute` of Apache ZooKeeper 3.8.
 */
import { readRequestedAcl, writeAcl } from './acl.ts';
import { fromNumber, toClampedNumber, fromHexId } from './int64.ts';
import type { JuteReader } from './jute-reader.ts';
import type { JuteWriter } from './jute-writer.ts';
import type { CreateMode, MultiOp, ReadOp, OpResult, MultiResult, Stat } from './messages.ts';
import { createContainerCode, createFlags, opCodes, wordFor, errorCode } from './wire-codes.ts';
import { errorName, errors } from './errors.ts';
import { WireError } from './wire-error.ts';
import { fromBase64, toBase64 } from './base64.ts';

export type SingleOp = MultiOp | ReadOp;

const names = ['create', 'create2', 'createTTL', 'delete', 'check', 'setData', 'getData', 'getChildren'] as const;

/** The op code on the wire. Any create of a container uses createContainer. */
export function codeOf(op: SingleOp): number {
  const makesContainer = (op.op === 'create' || op.op === 'create2') && op.mode === 'container';
  return makesContainer || ('asContainer' in op && op.asContainer) ? createContainerCode : opCodes[op.op];
}

/** @returns undefined if this code is not that of an operation allowed in a multi. */
function singleOpOf(code: number): SingleOp['op'] | undefined {
  return code === createContainerCode ? 'create2' : names.find((name) => opCodes[name] === code);
}

export function writeOp(jute: JuteWriter, op: SingleOp): void {
  jute.ustring(op.path);
  switch (op.op) {
    case 'create':
    case 'create2':
    case 'createTTL':
      writeData(jute, op.data);
      writeAcl(jute, op.acl);
      jute.int(typeof op.mode === 'number' ? op.mode : createFlags[op.mode], 'flags');
      if (op.op === 'createTTL') jute.long(fromNumber(op.ttlMs, 'ttlMs'));
      return;
    case 'setData':
      writeData(jute, op.data);
      return jute.int(op.version, 'version');
    case 'delete':
    case 'check':
      return jute.int(op.version, 'version');
    case 'getData':
    case 'getChildren':
      return jute.bool(op.watch);
  }
}

/** @param code the op code on the wire. */
export function readOp(jute: JuteReader, op: SingleOp['op'], code: number): SingleOp {
  const path = jute.ustring('path');
  switch (op) {
    case 'create':
    case 'create2': {
      const fields = { data: readData(jute), ...readRequestedAcl(jute), mode: readMode(jute, code) };
      const isOdd = code === createContainerCode && fields.mode !== 'container';
      return { op, path, ...fields, ...(isOdd && { asContainer: true }) };
    }
    case 'createTTL': {
      const fields = { data: readData(jute), ...readRequestedAcl(jute), mode: readMode(jute, code) };
      return { op, path, ...fields, ttlMs: toClampedNumber(jute.long('ttlMs')) };
    }
    case 'setData':
      return { op, path, data: readData(jute), version: jute.int('version') };
    case 'delete':
    case 'check':
      return { op, path, version: jute.int('version') };
    case 'getData':
    case 'getChildren':
      return { op, path, watch: jute.bool('watch') };
  }
}

function readMode(jute: JuteReader, code: number): CreateMode {
  const flags = jute.int('flags');
  const word = wordFor(createFlags, flags);
  const mayBeContainer = code === createContainerCode || code === opCodes.createTTL;
  return word === undefined || (word === 'container' && !mayBeContainer) ? flags : word;
}

export function writeResult(jute: JuteWriter, result: OpResult): void {
  switch (result.op) {
    case 'create':
      return jute.ustring(result.path);
    case 'create2':
      jute.ustring(result.path);
      return writeStat(jute, result.stat);
    case 'setData':
      return writeStat(jute, result.stat);
    case 'getData':
      writeData(jute, result.data);
      return writeStat(jute, result.stat);
    case 'getChildren':
      return jute.vector([...result.children], (name) => jute.ustring(name));
    case 'delete':
    case 'check':
      return;
  }
}

export function readResult(jute: JuteReader, op: OpResult['op']): OpResult {
  switch (op) {
    case 'create':
      return { op, path: jute.ustring('path') };
    case 'create2':
      return { op, path: jute.ustring('path'), stat: readStat(jute) };
    case 'setData':
      return { op, stat: readStat(jute) };
    case 'getData':
      return { op, data: readData(jute), stat: readStat(jute) };
    case 'getChildren':
      return { op, children: readNames(jute, 'children') };
    case 'delete':
    case 'check':
      return { op };
  }
}

export function readNames(jute: JuteReader, what: string): string[] {
  const leastBytes = 4;
  return jute.vector(what, leastBytes, () => jute.ustring(what)) ?? [];
}

// In a multi, a header comes before each operation or result, and one after the last.
// Source: `MultiOperationRecord` and `MultiResponse`.

const resultOps = ['create', 'create2', 'delete', 'check', 'setData', 'getData', 'getChildren'] as const;

export function writeOps(jute: JuteWriter, ops: readonly SingleOp[]): void {
  for (const op of ops) {
    writeHeader(jute, codeOf(op), -1);
    writeOp(jute, op);
  }
  writeEnd(jute);
}

/** @throws {WireError} if an operation is a read. */
export function readMultiOps(jute: JuteReader): MultiOp[] {
  const ops = readOps(jute);
  if (!ops.every(writes)) throw new WireError('a multi that reads');
  return ops;
}

/** @throws {WireError} if an operation is a write. */
export function readReadOps(jute: JuteReader): ReadOp[] {
  const ops = readOps(jute);
  if (!ops.every(reads)) throw new WireError('a multiRead that writes');
  return ops;
}

const reads = (op: SingleOp): op is ReadOp => op.op === 'getData' || op.op === 'getChildren';
const writes = (op: SingleOp): op is MultiOp => !reads(op);

function readOps(jute: JuteReader): SingleOp[] {
  return readAll(jute, (code) => {
    const op = singleOpOf(code);
    if (op === undefined) throw new WireError(`op ${code} in a multi`);
    return readOp(jute, op, code);
  });
}

export function writeResults(jute: JuteWriter, results: readonly MultiResult[]): void {
  for (const result of results) {
    if (result.op === 'error') {
      const code = result.error === null ? 0 : errors[result.error].code;
      writeHeader(jute, errorCode, code);
      jute.int(code, 'error');
    } else {
      writeHeader(jute, opCodes[result.op], 0);
      writeResult(jute, result);
    }
  }
  writeEnd(jute);
}

export function readResults(jute: JuteReader): MultiResult[] {
  return readAll(jute, (code) => {
    if (code === errorCode) return { op: 'error', error: readError(jute) };
    const op = resultOps.find((name) => opCodes[name] === code);
    if (op === undefined) throw new WireError(`a result of op ${code} in a multi`);
    return readResult(jute, op);
  });
}

function readError(jute: JuteReader) {
  const code = jute.int('error');
  const error = errorName(code);
  if (error === undefined && code !== 0) throw new WireError(`error code ${code} in a multi: there is no such code`);
  return error ?? null;
}

/** Every item has a header, so the input's size bounds the number of items. */
function readAll<Item>(jute: JuteReader, read: (code: number) => Item): Item[] {
  const items: Item[] = [];
  for (;;) {
    const code = jute.int('type');
    const isLast = jute.bool('done');
    jute.int('err');
    if (isLast) return items;
    items.push(read(code));
  }
}

function writeHeader(jute: JuteWriter, type: number, error: number, isLast = false): void {
  jute.int(type, 'type');
  jute.bool(isLast);
  jute.int(error, 'err');
}

function writeEnd(jute: JuteWriter): void {
  writeHeader(jute, -1, -1, true);
}

export function readStat(jute: JuteReader): Stat {
  return {
    czxid: jute.exactLong('czxid'),
    mzxid: jute.exactLong('mzxid'),
    ctimeMs: jute.exactLong('ctimeMs'),
    mtimeMs: jute.exactLong('mtimeMs'),
    version: jute.int('version'),
    cversion: jute.int('cversion'),
    aversion: jute.int('aversion'),
    ephemeralOwner: jute.hexLong('ephemeralOwner'),
    dataLength: jute.int('dataLength'),
    numChildren: jute.int('numChildren'),
    pzxid: jute.exactLong('pzxid'),
  };
}

export function writeStat(jute: JuteWriter, stat: Stat): void {
  jute.long(fromNumber(stat.czxid, 'czxid'));
  jute.long(fromNumber(stat.mzxid, 'mzxid'));
  jute.long(fromNumber(stat.ctimeMs, 'ctimeMs'));
  jute.long(fromNumber(stat.mtimeMs, 'mtimeMs'));
  jute.int(stat.version, 'version');
  jute.int(stat.cversion, 'cversion');
  jute.int(stat.aversion, 'aversion');
  jute.long(fromHexId(stat.ephemeralOwner, 'ephemeralOwner'));
  jute.int(stat.dataLength, 'dataLength');
  jute.int(stat.numChildren, 'numChildren');
  jute.long(fromNumber(stat.pzxid, 'pzxid'));
}

/** Binary data as messages show it: base64, or null if it is absent (which is not the same as empty). */
export function readData(jute: JuteReader, what = 'data'): string | null {
  const bytes = jute.buffer(what);
  if (bytes === null) return null;
  return bytes.length === 0 ? '' : toBase64(bytes);
}

export function writeData(jute: JuteWriter, data: string | null): void {
  if (data === '') jute.int(0, 'a length');
  else jute.buffer(data === null ? null : fromBase64(data));
}
