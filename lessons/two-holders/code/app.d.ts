/** The rest of the program, which the listings import. */
import type { ZooKeeper } from 'zootrope/client';

export const zk: ZooKeeper;
/** Queries the database, and returns the report's text. */
export function work(): Promise<string>;
export function stopWork(): void;
export function restartWork(): void;
/** `write` rejects if the storage refuses it. */
export const report: { write(text: string, token?: number): Promise<void> };
/** What the storage keeps beside the report. */
export const memory: { highest: number };
