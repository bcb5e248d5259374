/** The rest of the program, which the listings import. */
import type { ZooKeeper } from 'zootrope/client';

export const zk: ZooKeeper;
/** Bo's timeout. The others wait without a limit. */
export const patienceMs: number | null;
/** Watches the znode ahead until this one is first. @returns false if the time runs out. */
export function waitForTurn(me: string, ms: number | null): Promise<boolean>;
export function work(): Promise<void>;
export function randomId(): string;
/** @returns the znode with this id in its name, which it creates if there is none. */
export function findMine(id: string): Promise<string>;
