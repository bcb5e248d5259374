import type { RequestMessage } from '../../zk/messages.ts';
import type { RequestResult } from '../replica/carry-out.ts';
import type { WatchOwner } from '../tree/watches.ts';

/** What a request processor knows of one connection. */
export interface ConnectionQueue {
  connection: string;
  /** Where it comes from, such as `127.0.0.1`. */
  address: string;
  /** What it asked for in its handshake, from then on. */
  greeted?: { session: string; timeoutMs: number };
  /** Once it has its session: this object is the identity of its watches. */
  client?: WatchOwner;
  /** What came before that. */
  early: RequestMessage[];
  /** Not answered yet, in order. */
  asked: WaitingLine<QueuedRequest>;
}

export interface QueuedRequest extends Omit<RequestMessage, 'type'> {
  /** Set for a request that has to go to the leader. */
  ticket?: number;
  /** Absent while it is not known; what it says may be nothing. */
  settled?: { outcome: RequestResult };
}

/** First come, first served: to take one costs the same however many wait, where an array would move all of them. */
interface WaitingLine<T> {
  push(item: T): void;
  first(): T | undefined;
  take(): void;
  find(is: (item: T) => boolean): T | undefined;
}

export function requestQueue<T>(): WaitingLine<T> {
  let all: T[] = [];
  let gone = 0;
  return {
    push: (item) => void all.push(item),
    first: () => all[gone],
    take() {
      gone++;
      if (2 * gone < all.length) return;
      all = all.slice(gone);
      gone = 0;
    },
    find(is) {
      for (let at = gone; at < all.length; at++) if (is(all[at]!)) return all[at];
      return undefined;
    },
  };
}
