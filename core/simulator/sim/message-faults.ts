import type { MessageFault, MessageName, TimedMessageFault } from '../scenario/faults.ts';
import { messageNames } from '../../trace/message-names.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { SendRecord } from '../../trace/record.ts';

/** A message fault refers to a message that this run doesn't send. */
export class UnsentMessage extends RangeError {
  override name = 'UnsentMessage';
}

interface CountedFault extends TimedMessageFault {
  seen: number;
  /** The `seq` of its message's send record. */
  hit?: number;
}

export function messageFaults(faults: readonly MessageFault[], timed: readonly TimedMessageFault[] = []) {
  const pending = new Map(faults.map((fault) => [fault.message, fault]));
  /** A message that waits in a partition for good has been sent, but its fault stays pending. */
  const sent = new Set<MessageName>();
  const nameOf = messageNames();
  const areNamed = faults.some(({ message }) => typeof message === 'string');
  const counted: CountedFault[] = timed.map((fault) => ({ ...fault, seen: 0 }));

  /** The delays of one message add up, and a drop wins over them. */
  function add(message: number, delayMs = Infinity): void {
    const earlier = pending.get(message);
    const byMs = delayMs + (earlier?.type === 'delay' ? earlier.byMs : 0);
    if (earlier?.type === 'drop') return;
    pending.set(message, byMs === Infinity ? { type: 'drop', message } : { type: 'delay', message, byMs });
  }

  return {
    /** @returns a function that gives the `seq` of its message, once that has been sent. */
    addTimed(fault: TimedMessageFault): () => number | undefined {
      const added: CountedFault = { ...fault, seen: 0 };
      counted.push(added);
      return () => added.hit;
    },
    /** Must be called for every message before `arrivalsMs`. */
    sent(message: number, record: Pick<SendRecord, 'atMs' | 'actor' | 'to' | 'message'>): void {
      for (const fault of counted) {
        const isBetween = participantOf(record.actor) === fault.from && participantOf(record.to) === fault.to;
        if (!isBetween || record.atMs < fault.fromMs || ++fault.seen !== fault.nth) continue;
        fault.hit = message;
        if (!fault.isCopy) add(message, fault.delayMs);
      }
      if (pending.size === 0) return;
      const name = areNamed ? nameOf(record) : message;
      const fault = pending.get(name);
      if (fault && pending.delete(name)) pending.set(message, fault);
      if (pending.has(message)) sent.add(message);
    },
    /**
     * @param message the `seq` of its send record.
     * @param arrivesMs when it would arrive without a fault, or undefined if the network loses it.
     * @returns zero, one or two arrival times.
     */
    arrivalsMs(message: number, nowMs: number, arrivesMs: number | undefined): readonly number[] {
      const fault = pending.size > 0 ? pending.get(message) : undefined;
      if (fault) pending.delete(message);
      if (arrivesMs === undefined || fault?.type === 'drop') return [];
      if (fault?.type === 'delay') return [arrivesMs + fault.byMs];
      return fault ? [arrivesMs, 2 * arrivesMs - nowMs] : [arrivesMs];
    },
    /** @returns how long after the message each of its copies arrives. */
    copyDelaysMs: (message: number): number[] =>
      counted.filter(({ isCopy, hit }) => isCopy && hit === message).map(({ delayMs = 0 }) => delayMs),
    /** @throws {UnsentMessage} */
    assertAllApplied(): void {
      const unmet = [...pending.keys()].find((message) => !sent.has(message));
      if (typeof unmet === 'string') throw new UnsentMessage(`no message "${unmet}" is sent in this run`);
      if (unmet !== undefined) throw new UnsentMessage(`no message is sent at record ${unmet} of this run`);
    },
  };
}

export type MessageFaults = ReturnType<typeof messageFaults>;
