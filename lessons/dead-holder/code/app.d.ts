/** The rest of the program, which the listings import. */
import type { ZooKeeper } from 'zootrope/client';

export const zk: ZooKeeper;
/** Each of these two rejects when its signal aborts, or when `stopWork` is called. */
export function build(options?: { signal: AbortSignal }): Promise<string>;
export function save(report: string, options?: { signal: AbortSignal }): Promise<void>;
export function stopWork(): void;
