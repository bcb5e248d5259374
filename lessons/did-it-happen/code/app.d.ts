/** The rest of the program, which the listings import. */
interface Order {
  id: string;
}

/** Its calls reject with a TimeoutError if no reply comes in time. */
export const bank: {
  charge(order: Order, options?: { key: string }): Promise<void>;
  wasCharged(order: Order): Promise<boolean>;
};
export function sleep(ms: number): Promise<void>;

/** The bank's own: the result of each key's charge, which may still be under way. */
export const charges: Map<string, Promise<void>>;
export function debit(order: Order): Promise<void>;
