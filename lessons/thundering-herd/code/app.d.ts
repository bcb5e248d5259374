/** The rest of the program, which the listings import. */
import type { ZooKeeper } from 'zootrope/client';

export const zk: ZooKeeper;
/** Reads the tasks and then the claims, and can set a watch on both lists. */
export function unclaimedTasks(options?: { watch: boolean }): Promise<string[]>;
/** Resolves once either list has changed since `unclaimedTasks` was called. */
export function watchFires(): Promise<void>;
/** Sends one request for each task, until a claim succeeds. */
export function claimAny(tasks: string[]): Promise<string | undefined>;
/** Does the task, and then deletes it and its claim. */
export function work(task: string): Promise<void>;
export function sleep(ms: number): Promise<void>;
