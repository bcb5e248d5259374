import { participantOf } from './participant-of.ts';
import type { SendRecord, Typed } from './record.ts';

/**
 * Names messages by what they are, not by their position in the trace: `bo>server-1:exists:2` is the second `exists`
 * that Bo sends to server 1. One more step of a machine doesn't change that.
 *
 * @returns a function that names a message. Call it for every message of a run, in sending order.
 */
export function messageNames(): (sent: Pick<SendRecord, 'actor' | 'to' | 'message'>) => string {
  const counts = new Map<string, number>();
  return ({ actor, to, message }) => {
    const kind = `${participantOf(actor)}>${participantOf(to)}:${operationOf(message)}`;
    const count = (counts.get(kind) ?? 0) + 1;
    counts.set(kind, count);
    return `${kind}:${count}`;
  };
}

function operationOf({ type, request, body }: Typed): string {
  const { op } = (request ?? body ?? {}) as { op?: unknown };
  return typeof op === 'string' ? op : type;
}
