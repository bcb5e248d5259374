/** Text to bytes and back. Limitation: `Buffer` doesn't read or write numbers, and `TextDecoder` doesn't stream. */

import { fromBase64, toBase64 } from '../zk/base64.ts';
import { decodeUtf8, decodeUtf8Loosely, encodeUtf8 } from '../zk/utf8.ts';

interface Codec {
  encode(text: string): ArrayLike<number>;
  decode(bytes: Uint8Array): string;
}

const utf8: Codec = { encode: encodeUtf8, decode: decodeUtf8Loosely };
const latin1: Codec = {
  encode: (text) => text.split('').map((unit) => unit.charCodeAt(0)),
  decode: (bytes) => Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''),
};
const hex: Codec = {
  encode: (text) => (text.match(/[\da-f]{2}/giy) ?? []).map((pair) => parseInt(pair, 16)),
  decode: (bytes) => Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join(''),
};
const base64: Codec = {
  encode: (text) => fromBase64(text.padEnd(4 * Math.ceil(text.length / 4), '=')),
  decode: toBase64,
};
const base64url: Codec = {
  encode: (text) => base64.encode(text.replaceAll('-', '+').replaceAll('_', '/')),
  decode: (bytes) => toBase64(bytes).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', ''),
};
const codecs = new Map(Object.entries({ latin1, binary: latin1, hex, base64, base64url }));
const codecOf = (encoding: unknown): Codec => codecs.get(String(encoding).toLowerCase()) ?? utf8;

class Bytes extends Uint8Array {
  static alloc = (size: number, fill = 0): Bytes => new Bytes(size).fill(fill);
  static byteLength = (source: string, encoding?: string): number => from(source, encoding).length;
  static compare = (a: Uint8Array, b: Uint8Array): number => Math.sign(hex.decode(a).localeCompare(hex.decode(b)));
  static concat = (parts: Uint8Array[]): Bytes => new Bytes(parts.flatMap((part) => [...part]));
  static isBuffer = (value: unknown): boolean => value instanceof Bytes;

  override toString(encoding?: string, start?: number, end?: number): string {
    return codecOf(encoding).decode(this.subarray(start, end));
  }

  compare(other: Uint8Array): number {
    return Bytes.compare(this, other);
  }

  equals(other: Uint8Array): boolean {
    return toBase64(this) === toBase64(other);
  }
}

function from(source: string | ArrayBufferLike, encodingOrOffset?: string | number, length?: number): Bytes {
  if (typeof source === 'string') return new Bytes(codecOf(encodingOrOffset).encode(source));
  return new Bytes(source as ArrayBuffer, encodingOrOffset as number, length);
}

export const encodingGlobals = {
  Buffer: Object.assign(Bytes, { from }),
  atob: (text: unknown): string => from(String(text), 'base64').toString('latin1'),
  btoa: (text: unknown): string => from(String(text), 'latin1').toString('base64'),
  TextEncoder: class {
    readonly encoding = 'utf-8';
    readonly encode = (text: unknown = ''): Uint8Array => encodeUtf8(String(text));
  },
  TextDecoder: class {
    readonly encoding: string;
    readonly fatal: boolean;

    constructor(encoding = 'utf-8', { fatal = false } = {}) {
      this.encoding = encoding;
      this.fatal = fatal;
    }

    decode(data: ArrayBuffer | ArrayBufferView = new Bytes()): string {
      const bytes = 'buffer' in data ? from(data.buffer, data.byteOffset, data.byteLength) : from(data);
      return this.fatal ? decodeUtf8(bytes) : bytes.toString(this.encoding);
    }
  },
};
