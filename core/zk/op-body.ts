/**
 * The encoding of the operations that can be sent alone or in a multi, and of their results.
 *
 * Source: `zookeeper.jute` of Apache ZooKeeper 3.8.
 */
import { readRequestedAcl, writeAcl } from './acl.ts';
import { readData, writeData } from './data.ts';
import { fromNumber, toClampedNumber } from './int64.ts';
import type { JuteReader } from './jute-reader.ts';
import type { JuteWriter } from './jute-writer.ts';
import type { CreateMode, MultiOp, ReadOp } from './messages.ts';
import { createContainerCode, createFlags, opCodes, wordFor } from './wire-codes.ts';

export type SingleOp = MultiOp | ReadOp;

const names = ['create', 'create2', 'createTTL', 'delete', 'check', 'setData', 'getData', 'getChildren'] as const;

/** The op code on the wire. Any create of a container uses createContainer. */
export function codeOf(op: SingleOp): number {
  const makesContainer = (op.op === 'create' || op.op === 'create2') && op.mode === 'container';
  return makesContainer || ('asContainer' in op && op.asContainer) ? createContainerCode : opCodes[op.op];
}

/** @returns undefined if this code is not that of an operation allowed in a multi. */
export function singleOpOf(code: number): SingleOp['op'] | undefined {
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
