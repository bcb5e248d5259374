/** The rest of the program, which the listings import. */
import type { ZooKeeper } from 'zootrope/client';

export const zk: ZooKeeper;
export const path: string;
/** Watches the znode, and calls back once it doesn't exist. */
export function whenGone(path: string, callback: () => unknown): Promise<unknown>;
/** Asks whether the znode exists, and sets a watch on it. */
export function lookUp(path: string): Promise<boolean>;
/** Waits until that watch fires, or the client reconnects. */
export function nextChange(path: string): Promise<void>;
export function route(isListed: boolean): void;
