/** The rest of the program, which the listings import. Its scheduler passes the job the date that the run is for. */
import type { ZooKeeper } from 'zootrope/client';

export const zk: ZooKeeper;
/** Like `zk.lock`, but returns null if the lock is taken. */
export function tryLock(path: string): Promise<Awaited<ReturnType<ZooKeeper['lock']>> | null>;
export function isLeader(): boolean;
export const customers: string[];
export function bill(customer: string, options?: { key: string }): Promise<void>;
export function sleep(ms: number): Promise<void>;
