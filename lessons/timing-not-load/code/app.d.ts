/** The rest of the program, which the listings import. The exercise has the same calls. */
import type { ZooKeeper } from 'zootrope/client';

export const zk: ZooKeeper;
/** `call` rejects with `Throttled` if the model has no free slot. */
export const model: { call(): Promise<string> };
/** Waits for a place in a quota that all processes share. */
export function rateLimit(rate: string): Promise<void>;
export function semaphoreOfThisProcess(permits: number): Promise<{ release(): Promise<void> }>;
export function sleep(ms: number): Promise<void>;
