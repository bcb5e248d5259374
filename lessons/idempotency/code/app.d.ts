/** The rest of the program, which the listings import. */
interface Order {
  id: string;
  items: string[];
}

export const store: {
  get(key: string): Promise<string | null>;
  set(key: string, value: string): Promise<void>;
  /** Takes the key for that long, in one step. @returns false if the key is claimed or set. */
  claim(key: string, forMs: number): Promise<boolean>;
};
/** Waits for a lock in the same store, which expires after `forMs`. */
export function withLock(key: string, forMs: number, work: () => Promise<void>): Promise<void>;
/** `charge` rejects if no reply comes in time. */
export const bank: { charge(order: Order, options?: { key: string }): Promise<void> };
export function ship(order: Order, options?: { key: string }): Promise<void>;
export function hash(items: string[]): string;

/** The bank's own: the result of each key's charge, which may still be under way. */
export const charges: Map<string, Promise<void>>;
export function debit(order: Order): Promise<void>;
