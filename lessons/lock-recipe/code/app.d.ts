/** The rest of the program, which the listings import. */
import type { ZooKeeper } from 'zootrope/client';

export const zk: ZooKeeper;
/** @returns the holder's znode, or null if this one is the holder's. */
export function firstAhead(me: string): Promise<string | null>;
/** @returns the znode just ahead of this one, or null if this one is first. */
export function ahead(me: string): Promise<string | null>;
/** Sets a watch, and waits until the znode doesn't exist. It rejects if the worker gives up. */
export function gone(path: string): Promise<void>;
export function sleep(ms: number): Promise<void>;
export function work(): Promise<void>;
export const stock: { read(): Promise<number>; write(count: number): Promise<void> };
