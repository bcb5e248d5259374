/** The rest of the program, which the listings import. */
import type { ZooKeeper } from 'zootrope/client';

interface Copy {
  lines: string[];
  version: number;
}

export const zk: ZooKeeper;
export function buildLine(): Promise<string>;
/** `save` replaces the whole report. It rejects if the report isn't at `ifVersion`. */
export const report: { read(): Promise<Copy>; save(copy: Copy, options?: { ifVersion: number }): Promise<void> };
