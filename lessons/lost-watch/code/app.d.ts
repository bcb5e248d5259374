/** The rest of the program, which the listings import. */
import type { ZooKeeper } from 'zootrope/client';

export const zk: ZooKeeper;
export function show(price: string): void;
/** The prices that Bo enters. */
export const prices: AsyncIterable<string>;
