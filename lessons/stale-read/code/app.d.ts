/** The rest of the program, which the listings import. */
import type { ZooKeeper } from 'zootrope/client';

export const zk: ZooKeeper;
type Order = Buffer | null;
export function pack(order: Order): Promise<object>;
export function ship(parcel: object): Promise<void>;
export function isShipped(order: Order): boolean;
/** @returns the same order, marked as shipped. */
export function shipped(order: Order): string;
export function sleep(ms: number): Promise<void>;
/** Ana's latest message to Bo. */
export const message: { version: number };
/** The addresses that the customer enters. */
export const addresses: AsyncIterable<string>;
export function tellBo(version: number): void;
/** Tells the customer that the change wasn't saved. */
export function refuse(address: string, error: Error): void;
