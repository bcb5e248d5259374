/** The rest of the program, which the listings import. */

export const order: { id: string };
/** Both calls reject if the stock doesn't answer in time, and `take` also if the book is sold out. */
export const stock: {
  take(id: string, options: { timeoutMs: number }): Promise<void>;
  undo(id: string): Promise<void>;
};
export const bank: { charge(order: { id: string }): Promise<void> };
export function isDeclined(error: unknown): boolean;
export function isTakeTimeout(error: unknown): boolean;
/** Repeats a call for as long as it times out. */
export function retry(call: () => Promise<void>): Promise<void>;
/** The stock's data. It handles each message in one transaction. */
export const db: { count: number; readonly delivered: number; taken: Set<string>; undone: Set<string> };
