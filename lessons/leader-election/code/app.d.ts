/** The rest of the program, which the listings import. */
import type { ZooKeeper } from 'zootrope/client';

export const zk: ZooKeeper;
/** Sends a price to the receiver whose turn it is, and doesn't wait for the answer. */
export function sendNextPrice(token?: number): void;
/** Sends the token to every receiver, and waits until all have answered. */
export function announce(token: number, options: { signal: AbortSignal }): Promise<void>;
/** Rejects when the signal aborts. */
export function sleep(ms: number, options?: { signal: AbortSignal }): Promise<void>;
/** Aborts when a receiver next refuses a token. */
export function refusal(): AbortSignal;
/** Aborts when the client learns that its session has expired. */
export function expiry(): AbortSignal;
/** Aborts when this worker is told to resign. */
export const resignation: AbortSignal;
/** Its writes are on disk when they return. */
export const disk: { get(key: string): number | undefined; set(key: string, value: number): void };
