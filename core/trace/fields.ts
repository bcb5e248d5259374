import type { Typed } from './record.ts';

/** Reads a field that the trace schema doesn't guarantee. A value of the wrong type counts as missing. */
export function textOf(value: unknown, field: string): string | undefined {
  const found = fieldOf(value, field);
  return typeof found === 'string' ? found : undefined;
}

export function numberOf(value: unknown, field: string): number | undefined {
  const found = fieldOf(value, field);
  return typeof found === 'number' ? found : undefined;
}

export function fieldOf(value: unknown, field: string): unknown {
  return typeof value === 'object' && value !== null ? (value as Record<string, unknown>)[field] : undefined;
}

/** Whether a message is part of one call's handshake. A session's `connect` and `connected` name no call. */
export function isHandshake(message: Typed): boolean {
  const isConnect = message.type === 'connect' || message.type === 'connected';
  return isConnect && textOf(message, 'call') !== undefined;
}

/** The op of a ZooKeeper request or reply, or the type of any other message. */
export function operationOf(message: Typed): string {
  const inner =
    message.type === 'request' ? message['request'] : message.type === 'reply' ? message['body'] : undefined;
  return textOf(inner, 'op') ?? message.type;
}
